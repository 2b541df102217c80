import { Button, Textarea } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { usePost } from "../../state/mutations";
import styles from "./diagnosis.module.css";
import { Entries } from "./entries";

const MAX_LENGTH = 500;

export function StatusUpdateForm(props: { who: { who?: string } }) {
  const [text, setText] = useState("");
  const post = usePost("/api/sandboxes/{id}/drill/status-update", {}, () => {
    setText("");
  });
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        post.mutate({ ...props.who, text });
      }}
    >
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
          {text.length}/{MAX_LENGTH}, not scored
        </span>
      </div>
      {post.error && <p role="alert">{post.error.message}</p>}
    </form>
  );
}

export function StatusUpdates(props: { of: readonly Schema<"StatusUpdate">[] }) {
  const entries = props.of.map(({ at, who, text }) => ({ at, text: `${who}: ${text}` }));
  return <Entries label="Status updates" of={entries} />;
}
