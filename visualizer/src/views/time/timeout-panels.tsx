import type { Dashboard } from "../../widgets/dashboard";
import { FigureTable } from "../../widgets/figure-table";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { WORDS } from "./words";
import styles from "./time.module.css";
import { step, withGivenUp } from "./timeouts";

/** What became of calls, and whether those who wait do so for as long as they should. */
export function TimeoutPanels(props: { dashboard: Dashboard }) {
  const [outcomes, ladder] = props.dashboard.panels;
  return (
    <>
      {outcomes && (
        <MeasuredPanel panel={outcomes} words={WORDS.outcomes} flush className={styles.five}>
          <FigureTable panel={withGivenUp(outcomes)} of="call" />
        </MeasuredPanel>
      )}
      {ladder && (
        <MeasuredPanel panel={ladder} words={WORDS.ladder} flush className={styles.seven}>
          <FigureTable
            panel={ladder}
            of="call"
            last={(row) => <Step {...step(row, ladder.rows)} />}
          />
          <p className={styles.remark}>recommended = p99 × 2 + downstream timeouts + 100ms</p>
        </MeasuredPanel>
      )}
    </>
  );
}

function Step(props: ReturnType<typeof step>) {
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
