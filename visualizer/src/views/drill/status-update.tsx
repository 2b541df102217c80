import { Button, Group, NativeSelect, Textarea } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { usePost } from "../../state/mutations";
import styles from "./diagnosis.module.css";

const MAX_LENGTH = 500;
const IMPACTS: readonly Schema<"ImpactLevel">[] = ["none", "partial", "major"];
const STATUSES: readonly Schema<"IncidentStatus">[] = [
  "investigating",
  "identified",
  "monitoring",
  "resolved",
];
const DELAYS = ["2m", "5m", "10m", "15m", "30m"];

export function StatusUpdateForm(props: { who: { who?: string } }) {
  const [text, setText] = useState("");
  const [impact, setImpact] = useState<Schema<"ImpactLevel">>();
  const [status, setStatus] = useState<Schema<"IncidentStatus">>("investigating");
  const [next, setNext] = useState("10m");
  const isResolved = status === "resolved";
  const post = usePost("/api/sandboxes/{id}/drill/status-update", {}, () => {
    setText("");
  });
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        post.mutate({
          ...props.who,
          text,
          status,
          ...(impact && { impact }),
          ...(!isResolved && { next }),
        });
      }}
    >
      <Group gap={6} grow preventGrowOverflow={false} wrap="nowrap" align="end">
        <Choice label="Impact" of={IMPACTS} value={impact} choose={setImpact} />
        <Choice label="Status" of={STATUSES} value={status} choose={setStatus} />
        {!isResolved && <Choice label="Next in" of={DELAYS} value={next} choose={setNext} />}
      </Group>
      <Textarea
        size="xs"
        rows={2}
        required
        aria-label="Message to users"
        placeholder="What is affected, and what happens next?"
        maxLength={MAX_LENGTH}
        value={text}
        onChange={(event) => {
          setText(event.currentTarget.value);
        }}
      />
      <div className={styles.buttons}>
        <Button size="xs" type="submit" loading={post.isPending}>
          Post update
        </Button>
        <span className="dim">
          {text.length}/{MAX_LENGTH}. Major means that at least half of the requests fail or are
          slow.
        </span>
      </div>
      {post.error && <p role="alert">{post.error.message}</p>}
    </form>
  );
}

function Choice<T extends string>(props: {
  label: string;
  of: readonly T[];
  value: T | undefined;
  choose: (value: T) => void;
}) {
  return (
    <NativeSelect
      size="xs"
      required
      withAsterisk={false}
      label={props.label}
      value={props.value ?? ""}
      data={props.value ? props.of : [{ value: "", label: "Choose" }, ...props.of]}
      onChange={(event) => {
        const chosen = props.of.find((each) => each === event.currentTarget.value);
        if (chosen) {
          props.choose(chosen);
        }
      }}
    />
  );
}
