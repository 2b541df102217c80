import { Button, Popover, TextInput } from "@mantine/core";
import { type ReactNode, useRef, useState } from "react";
import type { Schema } from "../api/client";
import { useMyName } from "../state/my-name";
import { formatMatchers, isMatched, parseMatchers } from "../state/matchers";
import { useOrder } from "../state/orders";
import { useAlerts } from "../state/pager";
import { counted } from "../base/counted";
import { MyName } from "./my-name";
import styles from "./silencing.module.css";

/** A button that asks for how long, and why, nobody shall be told of some alerts. */
export function Silencing(props: {
  /** Which alerts; whoever silences them can say it otherwise. */
  matchers: readonly Schema<"Matcher">[];
  comment?: string;
  /** What is silenced, for those who only hear the button's name. */
  about: string;
  children: ReactNode;
}) {
  const [isOpen, setOpen] = useState(false);
  return (
    <Popover
      opened={isOpen}
      onChange={setOpen}
      position="bottom-end"
      withArrow
      shadow="md"
      width={360}
      trapFocus
      returnFocus
      hideDetached={false}
    >
      <Popover.Target>
        <Button
          size="compact-xs"
          variant="default"
          aria-label={props.about}
          onClick={() => {
            setOpen(!isOpen);
          }}
        >
          {props.children}
        </Button>
      </Popover.Target>
      <Popover.Dropdown aria-label={props.about}>
        <Form
          matchers={formatMatchers(props.matchers)}
          comment={props.comment ?? ""}
          close={() => {
            setOpen(false);
          }}
        />
      </Popover.Dropdown>
    </Popover>
  );
}

function Form(props: { matchers: string; comment: string; close: () => void }) {
  const [matchers, setMatchers] = useState(props.matchers);
  const [delay, setDelay] = useState("");
  const [length, setLength] = useState("10m");
  const [comment, setComment] = useState(props.comment);
  const [isTried, setTried] = useState(false);
  const [name] = useMyName();
  const order = useOrder("/api/sandboxes/{id}/silences");
  const read = readMatchers(matchers);
  const first = useRef<HTMLInputElement>(null);
  const submit = () => {
    setTried(true);
    if (typeof read !== "string") {
      order.mutate(
        {
          matchers: read,
          duration: length.trim(),
          ...(delay.trim() === "" ? {} : { delay: delay.trim() }),
          ...(name.trim() === "" ? {} : { createdBy: name.trim() }),
          ...(comment.trim() === "" ? {} : { comment: comment.trim() }),
        },
        {
          onSuccess: props.close,
          // The button was disabled meanwhile, and has lost the focus.
          onError: () => first.current?.focus(),
        },
      );
    }
  };
  return (
    <form
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <TextInput
        ref={first}
        size="xs"
        label="Matchers"
        placeholder='severity=warn, instance=~"store-.*"'
        value={matchers}
        error={isTried && typeof read === "string" && read}
        onChange={(event) => {
          setMatchers(event.currentTarget.value);
        }}
      />
      {typeof read !== "string" && <Taken matchers={read} />}
      <div className={styles.pair}>
        <TextInput
          size="xs"
          label="Duration"
          data-autofocus
          value={length}
          onChange={(event) => {
            setLength(event.currentTarget.value);
          }}
        />
        <TextInput
          size="xs"
          label="Starts in"
          placeholder="now"
          value={delay}
          onChange={(event) => {
            setDelay(event.currentTarget.value);
          }}
        />
      </div>
      <TextInput
        size="xs"
        label="Comment"
        placeholder="Known issue, fix in progress"
        value={comment}
        onChange={(event) => {
          setComment(event.currentTarget.value);
        }}
      />
      <MyName label="Creator" />
      {order.error && (
        <p role="alert" className={styles.refusal}>
          {order.error.message}
        </p>
      )}
      <div className={styles.acts}>
        <Button size="compact-sm" type="submit" loading={order.isPending}>
          Silence
        </Button>
        <Button size="compact-sm" variant="default" onClick={props.close}>
          Cancel
        </Button>
      </div>
    </form>
  );
}

/** The matchers of a text, or what is wrong with it. */
function readMatchers(text: string): Schema<"Matcher">[] | string {
  try {
    return parseMatchers(text);
  } catch (failure) {
    return (failure as Error).message;
  }
}

/** Which alerts that are on now have these labels. */
export function Taken(props: { matchers: readonly Schema<"Matcher">[] }) {
  const { data } = useAlerts();
  const names = (data?.alerts ?? [])
    .filter(({ state, labels }) => state !== "inactive" && isMatched(labels, props.matchers))
    .map(({ alertname }) => alertname);
  return (
    <p className="dim" aria-live="polite">
      {names.length === 0 ? "Matches no active alerts." : `Affected alerts: ${counted(names)}`}
    </p>
  );
}
