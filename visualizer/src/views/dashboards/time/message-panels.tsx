import { type Dashboard, findPanel } from "../../../widgets/dashboard";
import { FigureTable } from "../../../widgets/figure-table";
import { MeasuredPanel } from "../../../widgets/measured-panel";
import { perMillion } from "./flow";
import { Latency } from "./latency";
import { HELP } from "./help";
import styles from "./time.module.css";

/** Message latency and loss. */
export function MessagePanels(props: { dashboard: Dashboard }) {
  const calls = findPanel(props.dashboard, "latency-percentiles");
  const distribution = findPanel(props.dashboard, "latency-distribution");
  return (
    <>
      {distribution && <Latency panel={distribution} className={styles.seven} />}
      {calls && (
        <MeasuredPanel panel={calls} help={HELP.percentiles} flush className={styles.five}>
          <FigureTable
            panel={{
              ...calls,
              columns: calls.columns.map((column) => (column === "lost" ? LOST : column)),
            }}
            of="call"
            formats={{ [LOST]: perMillion }}
          />
        </MeasuredPanel>
      )}
    </>
  );
}

const LOST = "lost per million";
