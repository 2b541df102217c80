import type { Dashboard } from "../../widgets/dashboard";
import { FigureTable } from "../../widgets/figure-table";
import { FiguresPanel } from "../../widgets/figures-panel";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { WORDS } from "./words";
import styles from "./time.module.css";

/** Whether retries make more work than users do, and who should stop them. */
export function RetryPanels(props: { dashboard: Dashboard }) {
  const [storm, layers, breakers] = props.dashboard.panels;
  return (
    <>
      {storm && (
        <div className={styles.three}>
          <FiguresPanel panel={storm} words={WORDS.retryRate} />
        </div>
      )}
      {layers && (
        <MeasuredPanel panel={layers} words={WORDS.layers} flush className={styles.four}>
          <FigureTable panel={layers} of="layer" />
        </MeasuredPanel>
      )}
      {breakers && (
        <MeasuredPanel panel={breakers} words={WORDS.breakers} flush className={styles.five}>
          <FigureTable panel={breakers} of="calls to" />
        </MeasuredPanel>
      )}
    </>
  );
}
