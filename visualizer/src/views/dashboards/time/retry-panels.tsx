import { type Dashboard, findPanel } from "../../../widgets/dashboard";
import { FigureTable } from "../../../widgets/figure-table";
import { FiguresPanel } from "../../../widgets/figures-panel";
import { MeasuredPanel } from "../../../widgets/measured-panel";
import { HELP } from "./help";
import styles from "./time.module.css";

/** Retry amplification and circuit breakers. */
export function RetryPanels(props: { dashboard: Dashboard }) {
  const storm = findPanel(props.dashboard, "retry-rate");
  const layers = findPanel(props.dashboard, "storm-components");
  const breakers = findPanel(props.dashboard, "circuit-breakers");
  return (
    <>
      {storm && (
        <div className={`${styles.cell} ${breakers ? styles.three : styles.five}`}>
          <FiguresPanel panel={storm} help={HELP.retryRate} />
        </div>
      )}
      {layers && (
        <MeasuredPanel
          panel={layers}
          help={HELP.layers}
          flush
          className={breakers ? styles.four : styles.seven}
        >
          <FigureTable panel={layers} of="layer" />
        </MeasuredPanel>
      )}
      {breakers && (
        <MeasuredPanel panel={breakers} help={HELP.breakers} flush className={styles.five}>
          <FigureTable panel={breakers} of="calls to" />
        </MeasuredPanel>
      )}
    </>
  );
}
