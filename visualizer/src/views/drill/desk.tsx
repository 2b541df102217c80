import { useQuery } from "@tanstack/react-query";
import { callApi, type Schema } from "../../api/client";
import type { Problem } from "../../api/problem";
import { plural } from "../../base/plural";
import { duration, stopwatch } from "../../base/time";
import { PEOPLE_POLL_MILLIS } from "../../state/channel";
import { useClock, useSandbox } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { FaultInjector } from "../../widgets/fault-injector";
import { Paragraphs } from "../../widgets/paragraphs";
import { DeskControls } from "./desk-controls";
import styles from "./desk.module.css";
import { TraineeLink } from "./link-field";
import { Person } from "./person";
import { PersonalLink } from "./personal-link";

interface Part {
  desk: Schema<"Desk">;
}

const KINDS: Record<Schema<"Desk">["feed"][number]["kind"], string> = {
  fault: "fault",
  complication: "complication",
  routine: "harmless",
  change: "change",
  line: "typed",
};

/** What only the trainer of a drill can see and do. */
export function Desk(props: { service: string | undefined; run: (line: string) => void }) {
  const { id, details, isHosted } = useSandbox();
  const isOver = useClock().state === "over";
  const {
    data: desk,
    error,
    refetch,
  } = useQuery<Schema<"Desk">, Problem>({
    queryKey: [id, "desk"],
    queryFn: ({ signal }) => callApi("/api/sandboxes/{id}/drill/desk", { ...details, signal }),
    refetchInterval: !isOver && PEOPLE_POLL_MILLIS,
  });
  return (
    <div className={styles.desk}>
      {isHosted && (
        <section>
          <TraineeLink />
          {!isOver && <DeskControls run={props.run} hasFault={Boolean(desk?.causes.length)} />}
        </section>
      )}
      {!desk && error && <ErrorMessage problem={error} retry={refetch} />}
      {desk && (
        <>
          {isHosted && <People desk={desk} />}
          <Cause desk={desk} />
          {!isOver && <Impact desk={desk} />}
          <Feed desk={desk} />
          {!isOver && <Upcoming desk={desk} />}
        </>
      )}
      {!isOver && (
        <section>
          <h2>Add a complication</h2>
          <FaultInjector component={props.service} />
        </section>
      )}
    </div>
  );
}

function People({ desk }: Part) {
  return (
    <section>
      <h2>Who is here</h2>
      {desk.participants.length === 0 && <p className="dim">Nobody has joined.</p>}
      <ul aria-label="Who is here" className={styles.people}>
        {desk.participants.map((each) => (
          <Attendee key={each.name} participant={each} />
        ))}
      </ul>
    </section>
  );
}

function Attendee({ participant }: { participant: Schema<"Participant"> }) {
  const { lastLine, lastRead } = participant;
  return (
    <li>
      <Person of={participant} />
      <div className={styles.trying}>
        {lastLine && (
          <p title={lastLine.text}>
            <time className="dim">{stopwatch(lastLine.at, 0)}</time> <code>{lastLine.text}</code>
          </p>
        )}
        {lastRead !== undefined && (
          <p title={lastRead}>
            <span className="dim">read</span> <code>{lastRead}</code>
          </p>
        )}
        {!lastLine && lastRead === undefined && <p className="dim">No commands</p>}
      </div>
      <PersonalLink of={participant} />
    </li>
  );
}

function Cause({ desk }: Part) {
  return (
    <section aria-label="Hidden cause" className={styles.cause}>
      <h2>Hidden cause</h2>
      {desk.causes.length === 0 && <p className="dim">No fault has started.</p>}
      {desk.causes.map(({ diagnosis, text, startedAt, resolvedAt }, i) => (
        <p key={i}>
          <b>{diagnosis}</b> from {stopwatch(startedAt, 0)},{" "}
          {resolvedAt === undefined ? "unresolved" : `resolved at ${stopwatch(resolvedAt, 0)}`}
          <br />
          <span className="dim">{text}</span>
        </p>
      ))}
      {desk.explanation.length > 0 && (
        <details open={desk.causes.length === 0}>
          <summary>Explanation</summary>
          <Paragraphs text={desk.explanation.join("\n")} />
        </details>
      )}
    </section>
  );
}

function Impact({ desk: { impact } }: Part) {
  return (
    <section aria-label="User impact">
      <h2>User impact</h2>
      {impact ? (
        <p>
          <b className={styles.tag} data-kind={impact.level}>
            {impact.level === "none" ? "served" : impact.level}
          </b>{" "}
          {impact.failed} of {plural(impact.total, "request")} failed or were slow in the last{" "}
          {duration(impact.seconds)}.
          {impact.level === "none" && " Stale answers and delayed work are not measured."}
        </p>
      ) : (
        <p className="dim">Not known.</p>
      )}
    </section>
  );
}

function Feed({ desk }: Part) {
  const entries = desk.feed.toReversed();
  return (
    <section>
      <h2>Feed</h2>
      {entries.length === 0 ? (
        <p className="dim">Nothing has happened yet.</p>
      ) : (
        <ol aria-label="Feed" tabIndex={0} className={styles.feed}>
          {entries.map(({ at, kind, who, text }, i) => (
            <li key={entries.length - i}>
              <time className="dim">{stopwatch(at, 0)}</time>
              <span className={styles.tag} data-kind={kind}>
                {KINDS[kind]}
              </span>
              <span className={kind === "routine" ? "dim" : undefined}>
                <b>{who}</b> {kind === "line" ? <code>{text}</code> : text}
              </span>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}

function Upcoming({ desk }: Part) {
  return (
    <section aria-label="Upcoming messages">
      <h2>Upcoming messages</h2>
      {desk.upcoming.map(({ from, text, when }, i) => (
        <p key={i}>
          <b>{from}</b> <span className="dim">{when}</span>
          <br />
          {text}
        </p>
      ))}
      <p className="dim">
        {desk.upcoming.length === 0 && "None. "}To speak as a stakeholder or word a hint yourself,
        use “Send as” in the channel.
      </p>
    </section>
  );
}
