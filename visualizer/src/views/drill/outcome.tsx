import { Link } from "wouter";
import type { Schema } from "../../api/client";
import { duration } from "../../base/time";
import { useSandbox } from "../../state/sandbox";
import { diagramView } from "../../widgets/write-diagram/address";
import styles from "./drill.module.css";
import { StatusUpdates } from "./status-update";

/** The times to page, to mitigate and to resolve, the harm done and any remaining problems. */
export function Outcome(props: { score: Schema<"Score">; isOver: boolean }) {
  const {
    exercise,
    timeToPage,
    pagedBy,
    timeToMitigate,
    timeToResolve,
    harm,
    dataLoss,
    lostWrites,
    remaining = [],
    usersTold,
    statusUpdates = [],
    stakeholderNotes = [],
  } = props.score;
  const time = (seconds: number | null | undefined) =>
    typeof seconds === "number" ? duration(Math.ceil(seconds)) : props.isOver ? "never" : "not yet";
  return (
    <>
      {exercise === "detection" && (
        <p>
          <b>Detection exercise.</b> The faults heal by themselves, so resolution earns no medal.
        </p>
      )}
      {exercise === "recovery" && (
        <dl className={styles.figures}>
          {timeToPage !== undefined && (
            <Figure
              name={pagedBy ? `Time to page (${pagedBy})` : "Time to page"}
              value={pagedBy ? time(timeToPage) : "no alert paged"}
            />
          )}
          {timeToMitigate !== 0 && <Figure name="Time to mitigate" value={time(timeToMitigate)} />}
          <Figure name="Time to resolve" value={time(timeToResolve)} />
          <Figure name="Harm done" value={harm ? harmText(harm) : "not scored"} />
        </dl>
      )}
      {dataLoss && <WriteLink hasLoss={(lostWrites?.total ?? dataLoss.value ?? 0) > 0} />}
      {usersTold !== undefined && <p>{usersTold}</p>}
      {statusUpdates.length > 0 && <StatusUpdates of={statusUpdates} />}
      {stakeholderNotes.length > 0 && <p>{stakeholderNotes.join(" ")}</p>}
      {remaining.length > 0 && (
        <div className={styles.remaining}>
          <h3>Still wrong</h3>
          <ul>
            {remaining.map((each) => (
              <li key={each}>{each}</li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}

/** An older score leaves out the losses that do not count, so the link is always there. */
function WriteLink(props: { hasLoss: boolean }) {
  const { id } = useSandbox();
  const { hasLoss } = props;
  return (
    <p>
      <Link href={`/sandboxes/${id}/${diagramView(hasLoss ? "lost" : undefined)}`}>
        {hasLoss ? "Follow a lost write" : "Follow a write"}
      </Link>{" "}
      <span className="dim">from its client to each replica and back</span>
    </p>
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

function Figure(props: { name: string; value: string }) {
  return (
    <div>
      <dt className="dim">{props.name}</dt>
      <dd>{props.value}</dd>
    </div>
  );
}
