import { Button, Group, TextInput } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { useCopy } from "../../state/copy";
import { useTraineeLink, useTraineeLinkReplacement } from "../../state/invitation";
import { useSandbox } from "../../state/sandbox";
import { Confirmation } from "../../widgets/confirmation";
import { ErrorMessage } from "../../widgets/error-message";

export function LinkField(props: { label: string; link: string }) {
  const [isCopied, copy] = useCopy(props.link);
  return (
    <TextInput
      size="xs"
      flex={1}
      readOnly
      aria-label={props.label}
      value={props.link}
      rightSectionWidth={64}
      rightSection={
        <Button size="compact-xs" variant="light" onClick={copy}>
          {isCopied ? "Copied" : "Copy"}
        </Button>
      }
    />
  );
}

/** A button that ends links, once the trainer has confirmed what that means. */
export function LinkAction(props: {
  action: string;
  /** The action with its object. */
  label: string;
  isPending: boolean;
  isDisabled?: boolean;
  onConfirm: () => void;
  children: ReactNode;
}) {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <Button
        size="compact-xs"
        variant="default"
        aria-label={props.label}
        loading={props.isPending}
        disabled={props.isDisabled ?? false}
        onClick={() => {
          setAsking(true);
        }}
      >
        {props.action}…
      </Button>
      {isAsking && (
        <Confirmation
          title={`${props.label}?`}
          action={props.action}
          onConfirm={props.onConfirm}
          onClose={() => {
            setAsking(false);
          }}
        >
          {props.children}
        </Confirmation>
      )}
    </>
  );
}

export function TraineeLink() {
  const { id } = useSandbox();
  const replacement = useTraineeLinkReplacement(id);
  const { data: link, error, refetch } = useTraineeLink(id);
  if (link === undefined) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  return (
    <>
      <p>
        <b>Trainee link.</b> Send it to the team. It hides the injected faults.{" "}
        <a href={link} target="_blank" rel="noreferrer">
          Open as trainee
        </a>
      </p>
      <Group gap={8}>
        <LinkField label="Trainee link" link={link} />
        <LinkAction
          action="New link"
          label="New link for trainees"
          isPending={replacement.isPending}
          onConfirm={replacement.mutate}
        >
          All earlier trainee links stop working, also for programs that use their tokens. People
          who have joined by name keep their access.
        </LinkAction>
      </Group>
      {replacement.error && <p role="alert">{replacement.error.message}</p>}
    </>
  );
}
