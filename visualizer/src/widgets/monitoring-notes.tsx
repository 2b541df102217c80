import type { Schema } from "../api/client";
import { plural } from "../base/plural";
import styles from "./monitoring-files.module.css";

const MAX_EXPANDED = 4;

/** Lists the parts of the user's files that the server skipped or ignored. */
export function MonitoringNotes(props: {
  of: Pick<Schema<"JobStarted">, "notes" | "skippedRules">;
}) {
  const { notes = [], skippedRules = [] } = props.of;
  const lines = [
    ...skippedRules.map(({ name, place, reason }) => `${place}: skipped ${name}: ${reason}`),
    ...notes,
  ];
  const counts = [
    ...(skippedRules.length > 0 ? [plural(skippedRules.length, "skipped rule")] : []),
    ...(notes.length > 0 ? [plural(notes.length, "note")] : []),
  ];
  return lines.length === 0 ? null : (
    <details className={styles.notes} open={lines.length <= MAX_EXPANDED}>
      <summary>{counts.join(", ")}</summary>
      {lines.map((line, i) => (
        <p key={i} className="dim">
          {line}
        </p>
      ))}
    </details>
  );
}
