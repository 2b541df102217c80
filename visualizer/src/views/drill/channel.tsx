import { Button } from "@mantine/core";
import { useSessionStorage } from "@mantine/hooks";
import { useEffect } from "react";
import { stopwatch } from "../../base/time";
import { type Channel, useChannel } from "../../state/channel";
import { useSandbox } from "../../state/sandbox";
import { Panel } from "../../widgets/panel";
import styles from "./channel.module.css";
import { Composer, useOutbox } from "./composer";
import { Person } from "./person";

type Message = Channel["messages"][number];

const TAGS: Partial<Record<Message["kind"], string>> = {
  hint: "hint",
  stakeholder: "stakeholder",
  update: "status update",
  claim: "diagnosis",
};

const isEvent = ({ kind }: Message) => kind === "joined" || kind === "role";

/** Who is here and what they have said. */
export function IncidentChannel() {
  const { isHosted } = useSandbox();
  const { data: channel, error } = useChannel();
  const { participants = [], messages = [] } = channel ?? {};
  return (
    <Panel title="Incident channel" flush>
      <div className={styles.channel}>
        {participants.length > 0 && (
          <ul aria-label="People" tabIndex={0} className={styles.people}>
            {participants.map((each) => (
              <li key={each.name}>
                <Person of={each} isYou={each.name === channel?.you} />
              </li>
            ))}
          </ul>
        )}
        <div role="log" aria-label="Incident channel" tabIndex={0} className={styles.messages}>
          <ol>
            {messages.map((message) => (
              <Line key={message.id} message={message} />
            ))}
          </ol>
          {messages.length === 0 && (
            <p className="dim">
              {error?.message ??
                (isHosted ? "No messages yet." : "Stakeholders write here during the incident.")}
            </p>
          )}
        </div>
        <Composer />
      </div>
    </Panel>
  );
}

function Line({ message }: { message: Message }) {
  const { at, kind, who, text } = message;
  const time = <time className="dim">{stopwatch(at, 0)}</time>;
  return isEvent(message) ? (
    <li className="dim">
      {time} {who} {text}
    </li>
  ) : (
    <li data-kind={kind}>
      {time} <b>{who}</b> <span className={styles.tag}>{TAGS[kind]}</span>
      <p>{text}</p>
    </li>
  );
}

/** Shows or hides the channel, and counts what others have said while it was hidden. */
export function ChannelToggle(props: { isOpen: boolean; setOpen: (isOpen: boolean) => void }) {
  const { isOpen } = props;
  const { id, isHosted } = useSandbox();
  const { data: channel } = useChannel();
  // After a reload, unsent messages go out even if the channel stays hidden.
  useOutbox();
  const [read, setRead] = useSessionStorage({
    key: `skew messages read ${id}`,
    defaultValue: 0,
    getInitialValueInEffect: false,
  });
  const received = channel?.messages.filter((each) =>
    isHosted ? !isEvent(each) && each.who !== channel.you : each.kind === "stakeholder",
  ).length;
  useEffect(() => {
    if (received !== undefined && (isOpen || received < read)) {
      setRead(received);
    }
  }, [isOpen, received, read, setRead]);
  const unread = isOpen ? 0 : (received ?? 0) - read;
  return (
    <Button
      size="compact-xs"
      variant={unread > 0 ? "filled" : "default"}
      aria-expanded={isOpen}
      onClick={() => {
        props.setOpen(!isOpen);
      }}
    >
      {isOpen ? "Hide channel" : "Channel"}
      {unread > 0 && `: ${unread} unread`}
    </Button>
  );
}
