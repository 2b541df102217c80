import type { Schema } from "../../api/client";
import { duration } from "../../base/time";
import styles from "./debrief.module.css";
import { Part } from "./part";

/** The times to page, to mitigate and to resolve, and the harm done. */
export function Outcome(props: { score: Schema<"Score">; isOver: boolean }) {
  const { exercise, timeToPage, pagedBy, timeToMitigate, timeToResolve, harm } = props.score;
  const time = (seconds: number | null | undefined) =>
    typeof seconds === "number" ? duration(Math.ceil(seconds)) : props.isOver ? "never" : "not yet";
  if (exercise === "detection") {
    return (
      <p>
        <b>Detection exercise.</b> The faults heal by themselves, so resolution earns no medal.
      </p>
    );
  }
  return (
    exercise === "recovery" && (
      <dl className={styles.figures}>
        {timeToPage !== undefined && (
          <Figure
            name="Time to page"
            value={pagedBy ? time(timeToPage) : "no alert paged"}
            note={pagedBy ? `by ${pagedBy}` : undefined}
          />
        )}
        {timeToMitigate !== 0 && <Figure name="Time to mitigate" value={time(timeToMitigate)} />}
        <Figure name="Time to resolve" value={time(timeToResolve)} />
        <Figure name="Harm done" value={harm ? harmText(harm) : "not scored"} />
      </dl>
    )
  );
}

/** The problems that the system still has. */
export function Remaining({ score: { remaining = [] } }: { score: Schema<"Score"> }) {
  return (
    remaining.length > 0 && (
      <Part title="Still wrong">
        <ul>
          {remaining.map((each) => (
            <li key={each}>{each}</li>
          ))}
        </ul>
      </Part>
    )
  );
}

function harmText(harm: NonNullable<Schema<"Score">["harm"]>): string {
  if (harm.medal !== "gold") {
    return harm.medal === "silver" ? "minor" : "significant";
  }
  // Failed requests that cost no point are the price of any repair.
  const { lostWrites, restarts, wrongEscalations, unneededChanges } = harm;
  const counts = [restarts, wrongEscalations, unneededChanges].map((each) => each.length);
  return [lostWrites, ...counts].some((count) => count > 0) ? "minor" : "none";
}

function Figure(props: { name: string; value: string; note?: string | undefined }) {
  return (
    <div>
      <dt className="dim">{props.name}</dt>
      <dd>
        {props.value} {props.note && <small className="dim">{props.note}</small>}
      </dd>
    </div>
  );
}
