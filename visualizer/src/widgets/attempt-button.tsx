import { Button } from "@mantine/core";
import type { ApiRequest } from "../api/client";
import { useAbandonCheck, useAttempt } from "../state/attempt";
import { Confirmation } from "./confirmation";

/** Starts a drill of the course, and asks first if that abandons an unfinished one. */
export function StartButton(props: {
  request: ApiRequest<"/api/course/attempts">;
  isPrimary?: boolean;
  children: string;
}) {
  const attempt = useAttempt();
  const check = useAbandonCheck();
  const error = check.error ?? attempt.error;
  const start = () => {
    attempt.mutate(props.request);
  };
  return (
    <>
      <Button
        size="xs"
        variant={props.isPrimary ? "filled" : "default"}
        loading={check.isPending || attempt.isPending}
        onClick={() => {
          check.mutate(undefined, {
            onSuccess: (wouldAbandon) => {
              if (!wouldAbandon) {
                start();
              }
            },
          });
        }}
      >
        {props.children}
      </Button>
      {error && <span role="alert"> {error.message}</span>}
      {check.data && (
        <Confirmation
          title="Abandon your unfinished drill?"
          action="Abandon and start"
          onConfirm={start}
          onClose={check.reset}
        >
          You play one drill at a time. The unfinished one will be recorded as failed.
        </Confirmation>
      )}
    </>
  );
}
