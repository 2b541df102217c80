import type { Schema } from "../api/client";
import { stopwatch } from "../base/time";
import { Entries } from "./entries";

/** The updates with what they stated and, in a score, what was true. */
export function StatusUpdates(props: { of: readonly Schema<"StatusUpdate">[] }) {
  const entries = props.of.map((update) => ({
    at: update.at,
    text: (
      <>
        {update.who}: {update.text}
        {(update.feedback ?? [facts(update)]).map((line) => (
          <div key={line} className="dim">
            {line}
          </div>
        ))}
      </>
    ),
  }));
  return <Entries label="Status updates" of={entries} />;
}

function facts({ impact, status, nextAt, missing = [] }: Schema<"StatusUpdate">): string {
  return [
    impact && `impact: ${impact}`,
    status && `status: ${status}`,
    nextAt !== undefined && `next update by ${stopwatch(nextAt, 0)}`,
    missing.length > 0 && `does not count without ${missing.join(", ")}`,
  ]
    .filter(Boolean)
    .join(" · ");
}
