import { Button, NativeSelect, TextInput } from "@mantine/core";
import { useSessionStorage } from "@mantine/hooks";
import { type QueryClient, useQueryClient } from "@tanstack/react-query";
import { useState, useSyncExternalStore } from "react";
import { callApi } from "../../api/client";
import { tokenFor } from "../../api/tokens";
import { changeChannel } from "../../state/channel";
import { type OpenSandbox, useClock, useSandbox } from "../../state/sandbox";
import styles from "./channel.module.css";
import { Outbox } from "./outbox";

const MAX_LENGTH = 500;
const SEND_TIMEOUT_MILLIS = 30_000;

const VOICES = ["Trainer", "Hint", "Stakeholder"] as const;
type Voice = (typeof VOICES)[number];

const outboxes = new Map<string, Outbox>();

/** The outbox of this tab, which keeps sending while other views are open. */
function outboxOf(sandbox: OpenSandbox, queries: QueryClient): Outbox {
  const { id } = sandbox;
  const outbox =
    outboxes.get(id) ??
    new Outbox(`skew outbox ${id}`, (body) => {
      const signal = AbortSignal.timeout(SEND_TIMEOUT_MILLIS);
      // The outbox outlives a token that the trainer replaces.
      const details = { ...sandbox.details, token: tokenFor(`sandbox ${id}`) };
      return changeChannel({ ...sandbox, details }, queries, (request) =>
        callApi("/api/sandboxes/{id}/drill/channel", { ...request, body, signal }, "post"),
      );
    });
  outboxes.set(id, outbox);
  return outbox;
}

export function useOutbox(): Outbox {
  return outboxOf(useSandbox(), useQueryClient());
}

/** The field for a new message, below those that the server has not accepted yet. */
export function Composer() {
  const outbox = useOutbox();
  const isOver = useClock().state === "over";
  return (
    <>
      <UnsentMessages outbox={outbox} />
      {!isOver && <MessageForm outbox={outbox} />}
    </>
  );
}

function MessageForm({ outbox }: { outbox: Outbox }) {
  const { id, isTrainer } = useSandbox();
  const [text, setText] = useSessionStorage({
    key: `skew draft message ${id}`,
    defaultValue: "",
    getInitialValueInEffect: false,
  });
  const [voice, setVoice] = useState<Voice>("Trainer");
  const [stakeholder, setStakeholder] = useState("Support");
  return (
    <form
      className={styles.composer}
      onSubmit={(event) => {
        event.preventDefault();
        outbox.send({
          text: text.trim(),
          ...(voice === "Hint" && { hint: true }),
          ...(voice === "Stakeholder" && { as: stakeholder.trim() }),
        });
        setText("");
      }}
    >
      {isTrainer && (
        <div className={styles.voice}>
          <NativeSelect
            size="xs"
            label="Send as"
            data={VOICES}
            value={voice}
            onChange={(event) => {
              setVoice(event.currentTarget.value as Voice);
            }}
          />
          {voice === "Stakeholder" && (
            <TextInput
              size="xs"
              required
              aria-label="Stakeholder's name"
              maxLength={40}
              value={stakeholder}
              onChange={(event) => {
                setStakeholder(event.currentTarget.value);
              }}
            />
          )}
        </div>
      )}
      <TextInput
        size="xs"
        aria-label="Message to the channel"
        placeholder="Message"
        autoComplete="off"
        maxLength={MAX_LENGTH}
        value={text}
        rightSectionWidth={56}
        rightSection={
          <Button size="compact-xs" type="submit" disabled={text.trim() === ""}>
            Send
          </Button>
        }
        onChange={(event) => {
          setText(event.currentTarget.value);
        }}
      />
    </form>
  );
}

function UnsentMessages({ outbox }: { outbox: Outbox }) {
  const unsent = useSyncExternalStore(outbox.subscribe, outbox.snapshot);
  return (
    <ol aria-label="Unsent messages" aria-live="polite" tabIndex={0} className={styles.unsent}>
      {unsent.map((each) => (
        <li key={each.message.id} data-failed={each.failure !== undefined}>
          <p>{each.message.text}</p>
          <p className="dim">
            {each.failure === undefined
              ? "Sending…"
              : `${each.isRefused ? "Not sent" : "Retrying"}: ${each.failure}`}
          </p>
          {each.isRefused && (
            <Button
              size="compact-xs"
              variant="default"
              mr={8}
              onClick={() => {
                outbox.retry(each);
              }}
            >
              Retry
            </Button>
          )}
          {each.failure !== undefined && (
            <Button
              size="compact-xs"
              variant="default"
              onClick={() => {
                outbox.remove(each);
              }}
            >
              Discard
            </Button>
          )}
        </li>
      ))}
    </ol>
  );
}
