import { Button } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { Schema } from "../../api/client";
import { duration, stopwatch } from "../../base/time";
import { useStart } from "../../state/start";
import { Panel } from "../../widgets/panel";
import { Trouble } from "../../widgets/trouble";
import styles from "./rules.module.css";
import { firstOfEach, LATER_SECONDS, list } from "./words";

type Mistake = Schema<"RuleMistake">;

const FEW = 8;

/** Runs in which the rules did not do what they are for; each can be looked at where it happened. */
export function Mistakes(props: {
  report: Schema<"TuningReport">;
  order: Schema<"TuningOrder">;
  model: number;
}) {
  const { mistakes } = props.report;
  const { rules, scenario } = props.order;
  const start = useStart();
  const look = ({ fault, fromSeconds, untilSeconds, seed }: Mistake) => {
    start.mutate({
      scenario: typeof scenario === "string" ? scenario : JSON.stringify(scenario),
      seed,
      model: props.model,
      rules,
      fault: fault ?? "none",
      until: Math.min(fromSeconds + LATER_SECONDS, untilSeconds),
      view: "alerts",
    });
  };
  const button = (mistake: Mistake) => (
    <Button
      size="compact-xs"
      variant="light"
      aria-label={`Reproduce seed ${mistake.seed}, ${mistake.fault ?? "no fault"}`}
      loading={
        start.isPending &&
        start.variables.seed === mistake.seed &&
        start.variables.fault === (mistake.fault ?? "none")
      }
      onClick={() => {
        look(mistake);
      }}
    >
      Reproduce
    </Button>
  );
  const missed = mistakes.filter(({ fault }) => fault !== null);
  const inVain = firstOfEach(mistakes.filter(({ fault }) => fault === null));
  return (
    <>
      {start.error && <Trouble problem={start.error} />}
      <Panel title="Missed faults" flush>
        {missed.length === 0 && <p className={styles.none}>No faults were missed.</p>}
        <Lines
          lines={missed.map((run) => (
            <li key={`${run.seed} ${run.fromSeconds}`}>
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
      <Panel title="False positives" flush>
        {inVain.length === 0 && <p className={styles.none}>No alert fired in a fault-free run.</p>}
        <Lines
          lines={inVain.map(({ first, times }) => (
            <li key={first.seed}>
              <span>
                <b>{list(first.alarms)}</b>{" "}
                <span className="dim">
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

/** A few, and all on demand. */
function Lines(props: { lines: readonly ReactNode[] }) {
  const { lines } = props;
  const [isWhole, setWhole] = useState(false);
  return (
    <>
      <ul className={styles.runs}>{isWhole ? lines : lines.slice(0, FEW)}</ul>
      {lines.length > FEW && !isWhole && (
        <Button
          size="compact-xs"
          variant="subtle"
          className={styles.more}
          onClick={() => {
            setWhole(true);
          }}
        >
          Show all {lines.length}
        </Button>
      )}
    </>
  );
}
