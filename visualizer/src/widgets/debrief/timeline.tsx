import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import { stopwatch } from "../../base/time";
import { Part } from "./part";
import styles from "./timeline.module.css";

type Entry = Schema<"PostmortemEntry">;
type Mark = Schema<"PostmortemMark">;

const LABELS: Record<Entry["kind"] | Mark["kind"], string> = {
  "drill-start": "Start",
  cause: "Cause",
  "impact-start": "Impact",
  "impact-change": "Impact",
  page: "Page",
  stakeholder: "Stakeholder",
  role: "Team",
  message: "Message",
  hint: "Hint",
  finding: "Finding",
  complication: "Complication",
  change: "Change",
  "failed-change": "Failed change",
  update: "Update",
  "impact-end": "Mitigated",
  resolved: "Resolved",
  "record-end": "End",
  conflict: "Overlap",
  "channel-silence": "Silence",
  "user-silence": "Silence",
};

/** The blameless timeline of a drill, with its questions for the team. Children come before it. */
export function IncidentTimeline(props: {
  of: Schema<"Postmortem"> | undefined;
  side?: ReactNode;
  children: ReactNode;
}) {
  return (
    <Part title="Incident timeline" side={props.side}>
      {props.children}
      {props.of && <Timeline of={props.of} />}
    </Part>
  );
}

function Timeline(props: { of: Schema<"Postmortem"> }) {
  const { summary, timeline, marks } = props.of;
  // A mark follows the entries that it is about.
  const rows = [...timeline, ...marks.map((mark) => ({ ...mark, at: mark.to }))]
    .map((row, key) => ({ row, key }))
    .sort((a, b) => a.row.at - b.row.at);
  return (
    <>
      <p>{summary.join(" ")}</p>
      <ol className={styles.timeline} aria-label="Incident timeline">
        {rows.map(({ row, key }) => (
          <li key={key} className={"question" in row ? styles.marked : undefined}>
            <time className="dim">{stopwatch(Math.floor(row.at), 0)}</time>
            <span data-kind={row.kind}>{LABELS[row.kind]}</span>
            {"question" in row ? (
              <div>
                {row.text} <b>{row.question}</b>
              </div>
            ) : (
              <EntryText of={row} />
            )}
          </li>
        ))}
      </ol>
    </>
  );
}

function EntryText(props: { of: Entry }) {
  const { who, text, notes } = props.of;
  return (
    <div>
      {who !== undefined && <b>{who} </b>}
      {text}
      {notes.length > 0 && <div className="dim">{notes.join(" ")}</div>}
    </div>
  );
}
