import { type Dashboard, findPanel } from "../../../widgets/dashboard";
import { FigureTable } from "../../../widgets/figure-table";
import { MeasuredPanel } from "../../../widgets/measured-panel";
import { HELP } from "./help";
import styles from "./time.module.css";
import { timeoutBar } from "./timeouts";

/** Request outcomes, and configured versus recommended timeouts. */
export function TimeoutPanels(props: { dashboard: Dashboard }) {
  const outcomes = findPanel(props.dashboard, "timeout-outcomes");
  const ladder = findPanel(props.dashboard, "timeout-ladder");
  return (
    <>
      {outcomes && (
        <MeasuredPanel panel={outcomes} help={HELP.outcomes} flush className={styles.six}>
          <FigureTable panel={outcomes} of="call" />
        </MeasuredPanel>
      )}
      {ladder && (
        <MeasuredPanel panel={ladder} help={HELP.ladder} flush className={styles.six}>
          <FigureTable
            panel={ladder}
            of="call"
            last={(row) => <TimeoutBar {...timeoutBar(row, ladder.rows)} />}
          />
          <p className={styles.remark}>recommended = p99 × 2 + downstream timeouts + 100ms</p>
        </MeasuredPanel>
      )}
    </>
  );
}

function TimeoutBar(props: ReturnType<typeof timeoutBar>) {
  return (
    <svg className={styles.step} aria-hidden>
      <rect width={`${100 * props.configured}%`} height="6" y="4" />
      {props.recommended > 0 && (
        <line
          x1={`${100 * props.recommended}%`}
          x2={`${100 * props.recommended}%`}
          y1="0"
          y2="14"
        />
      )}
    </svg>
  );
}
