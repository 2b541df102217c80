import { Button } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { callApi } from "../../api/client";
import type { Problem } from "../../api/problem";
import { ErrorMessage } from "../../widgets/error-message";

/** Ends a running coverage map with a report of the faults that have run. */
export function StopAndReport({ tuning }: { tuning: string }) {
  const stop = useMutation<unknown, Problem>({
    mutationFn: () => callApi("/api/tunings/{tuning}/stop", { path: { tuning } }, "post"),
  });
  return (
    <>
      <Button
        size="xs"
        mt={6}
        variant="default"
        loading={stop.isPending}
        onClick={() => {
          stop.mutate();
        }}
      >
        {stop.isSuccess ? "Writing the partial report…" : "Stop and keep the partial report"}
      </Button>
      {stop.error && <ErrorMessage problem={stop.error} />}
    </>
  );
}
