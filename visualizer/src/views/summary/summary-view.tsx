import { Link } from "wouter";
import { callApi, type Schema } from "../../api/client";
import { stopwatch } from "../../base/time";
import { useEffects } from "../../state/effects";
import { useOnce } from "../../state/queries";
import { useSandbox } from "../../state/sandbox";
import { EffectCharts } from "../../widgets/effect-charts";
import { Empty } from "../../widgets/empty";
import { ErrorMessage } from "../../widgets/error-message";
import { LostWrite } from "./lost-write";
import { NextStep } from "./next-step";
import styles from "./summary.module.css";

/** The end of a run: what users lost and why, what happened, who was paged, and what to do next. */
export default function SummaryView() {
  const { id, isOver } = useSandbox();
  const { data, error, refetch } = useOnce(
    ["summary"],
    (details) => callApi("/api/sandboxes/{id}/summary", details),
    isOver,
  );
  if (!isOver) {
    return (
      <Empty title="The summary appears when the run ends">
        <Link href={`/sandboxes/${id}/drill`}>Open the workspace</Link>
      </Empty>
    );
  }
  if (error) {
    return <ErrorMessage problem={error} retry={refetch} />;
  }
  return (
    <div className={styles.summary} aria-busy={!data}>
      {data && <Summary summary={data} />}
    </div>
  );
}

function Summary({ summary }: { summary: Schema<"RunSummary"> }) {
  const { title, headline, harmed, takeaway, lostWrites, lostUpdates } = summary;
  const hasLostData = lostWrites + lostUpdates > 0;
  // Without a lost write to explain, the faults are the best answer to why.
  const events = <Part part={summary.events} />;
  return (
    <>
      <header className={styles.result} data-harmed={harmed || undefined}>
        <p className="dim">{title}</p>
        <h1>{headline}</h1>
        {takeaway !== undefined && <p className={styles.takeaway}>{takeaway}.</p>}
      </header>
      <div className={styles.lead}>
        {hasLostData ? <LostWrite kind={lostWrites > 0 ? "lost" : "lost-update"} /> : events}
        <NextStep lesson={summary.lesson} />
      </div>
      <div className={styles.charts}>
        <EffectCharts isWhole />
      </div>
      <MarkerLegend />
      <div className={styles.parts}>
        <Part part={summary.losses} areNotesFirst />
        {hasLostData && events}
        <Part part={summary.pages} />
      </div>
    </>
  );
}

/** A longer legend would only repeat the list of what happened. */
const MAX_NAMED_MARKERS = 3;

function MarkerLegend() {
  const changes = useEffects().data?.changes ?? [];
  return (
    changes.length > 0 &&
    changes.length <= MAX_NAMED_MARKERS && (
      <ul className={styles.legend} aria-label="Marked on the charts">
        {changes.map(({ at, text }) => (
          <li key={`${at} ${text}`}>
            {stopwatch(at, 0)} {text}
          </li>
        ))}
      </ul>
    )
  );
}

function Part(props: { part: Schema<"SummaryPart">; areNotesFirst?: boolean }) {
  const { title, rows } = props.part;
  const notes = props.part.notes.map((note) => <p key={note}>{note}</p>);
  return (
    <section className={styles.card} aria-label={title}>
      <h2>{title}</h2>
      {props.areNotesFirst && notes}
      <dl className={styles.rows}>
        {rows.map(({ label, text }, i) => (
          <div key={i}>
            <dt>{label}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      {!props.areNotesFirst && notes}
    </section>
  );
}
