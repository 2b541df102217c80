import type { SandboxEvent } from "../api/event-stream";
import { messageOf } from "../state/marks";
import { Severity, severityOfLog } from "./severity";
import styles from "./event-text.module.css";

/** Two grid cells: an event's severity icon, if any, and its text. */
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
        <b>{event.node}:</b> {messageOf(event).replace(/ trace_id=\w+/, "")}
      </span>
    </>
  );
}

function faultText(event: Extract<SandboxEvent, { type: "fault" }>): string {
  const reason = event.fields["reason"];
  const prefix = {
    "fault-injected": "",
    "fault-cleared": "ended: ",
    "fault-refused": "rejected: ",
    "act-done": "done: ",
    "act-failed": "failed: ",
  }[event.kind];
  return (prefix ?? "") + event.text + (typeof reason === "string" ? ` · ${reason}` : "");
}
