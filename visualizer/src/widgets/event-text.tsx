import type { SandboxEvent } from "../api/event-stream";
import { listed } from "../state/marks";
import { Severity, severityOfLog } from "./severity";
import styles from "./event-text.module.css";

/** What an event says, behind a sign where it is worth a look: two cells of a grid. */
export function EventText(props: { event: SandboxEvent }) {
  const { event } = props;
  if (event.type === "fault") {
    return (
      <>
        <span className={styles.truth} title="Injected fault, hidden from trainees">
          ✦
        </span>
        <span className={styles.truth}>{faultText(event)}</span>
      </>
    );
  }
  const severity = severityOfLog(event.level);
  return (
    <>
      {severity === "none" ? <span /> : <Severity level={severity} word={event.level} iconOnly />}
      <span>
        <b>{event.node}:</b> {event.message}
      </span>
    </>
  );
}

function faultText(event: Extract<SandboxEvent, { type: "fault" }>): string {
  const { command, nodes, reason } = event.fields;
  const what = { "fault-injected": "", "fault-cleared": "ended: ", "fault-refused": "rejected: " }[
    event.kind
  ];
  const parts = [text(command) || event.kind, listed(text(nodes).split(",")), text(reason)];
  return (what ?? "") + parts.filter(Boolean).join(" · ");
}

function text(value: unknown): string {
  return typeof value === "string" ? value : "";
}
