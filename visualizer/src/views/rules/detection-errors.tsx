import { Button } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { ApiResponse, Schema } from "../../api/client";
import { duration, stopwatch } from "../../base/time";
import { monitoringOf } from "../../state/monitoring";
import { useStart } from "../../state/start";
import { Panel } from "../../widgets/panel";
import { ErrorMessage } from "../../widgets/error-message";
import styles from "./rules.module.css";
import { groupByAlerts, SETTLE_SECONDS, list } from "./format";

type Mistake = Schema<"RuleMistake">;

const INITIAL_LINES = 8;

/** Missed faults and false positives, each with a button to reproduce it. */
export function DetectionErrors(props: {
  report: Schema<"TuningReport">;
  job: ApiResponse<"/api/tunings/{tuning}">;
}) {
  const { mistakes, matrix = [], map } = props.report;
  const { order, model, reproductions } = props.job;
  const start = useStart();
  const [chosen, setChosen] = useState<Mistake>();
  const runOf = (mistake: Mistake) => {
    if (reproductions) {
      return reproductions.find((each) => each.mistakes.includes(mistakes.indexOf(mistake)));
    }
    // Older results have no routine events, so the fault identifies the run.
    const { scenario } = order;
    return {
      scenario: typeof scenario === "string" ? scenario : JSON.stringify(scenario),
      fault: mistake.fault ?? "none",
    };
  };
  const reproduce = (mistake: Mistake) => {
    const { fromSeconds, untilSeconds, seed } = mistake;
    const run = runOf(mistake);
    if (!run) {
      return;
    }
    const { profile, ...request } = { profile: order.profile, ...run };
    setChosen(mistake);
    start.mutate({
      ...request,
      seed,
      model,
      monitoring: monitoringOf({ ...order, ...(profile !== undefined && { profile }) }),
      until: Math.min(fromSeconds + SETTLE_SECONDS, untilSeconds),
      view: "alerts",
    });
  };
  const button = (mistake: Mistake) => (
    <Button
      size="compact-xs"
      variant="light"
      aria-label={`Reproduce seed ${mistake.seed}, ${mistake.fault ?? mistake.event ?? "no fault"}`}
      disabled={!runOf(mistake)}
      loading={start.isPending && chosen === mistake}
      onClick={() => {
        reproduce(mistake);
      }}
    >
      Reproduce
    </Button>
  );
  const missed = mistakes.filter(
    ({ fault }) =>
      fault !== null && !matrix.some((row) => row.fault === fault && row.outcome === "not-tested"),
  );
  const falsePositives = groupByAlerts(mistakes.filter(({ fault }) => fault === null));
  return (
    <>
      {start.error && <ErrorMessage problem={start.error} />}
      {!map && (
        <Panel title="Missed faults" flush>
          {missed.length === 0 && <p className={styles.none}>No tested fault was missed.</p>}
          <Lines
            lines={missed.map((run) => (
              <li key={`${run.fault ?? ""} ${run.seed} ${run.fromSeconds}`}>
                <span>
                  <b>{run.fault}</b>{" "}
                  <span className="dim">
                    seed {run.seed}, from {stopwatch(run.fromSeconds, 0)} for{" "}
                    {duration(run.untilSeconds - run.fromSeconds)}
                  </span>
                </span>
                {button(run)}
              </li>
            ))}
          />
        </Panel>
      )}
      <Panel title="False positives" flush>
        {falsePositives.length === 0 && (
          <p className={styles.none}>No alert fired in a fault-free run.</p>
        )}
        <Lines
          lines={falsePositives.map(({ first, times }, i) => (
            <li key={i}>
              <span>
                <b>{list(first.alarms)}</b>{" "}
                <span className="dim">
                  {first.event && `during ${first.event}, `}
                  {times === 1 ? "in one run" : `in ${times} runs`}, first with seed {first.seed} at{" "}
                  {stopwatch(first.fromSeconds, 0)}
                </span>
              </span>
              {button(first)}
            </li>
          ))}
        />
      </Panel>
    </>
  );
}

/** Shows the first few lines, and all on request. */
function Lines(props: { lines: readonly ReactNode[] }) {
  const { lines } = props;
  const [isExpanded, setExpanded] = useState(false);
  return (
    <>
      <ul className={styles.runs}>{isExpanded ? lines : lines.slice(0, INITIAL_LINES)}</ul>
      {lines.length > INITIAL_LINES && !isExpanded && (
        <Button
          size="compact-xs"
          variant="subtle"
          className={styles.more}
          onClick={() => {
            setExpanded(true);
          }}
        >
          Show all {lines.length}
        </Button>
      )}
    </>
  );
}
