import type { Dashboard } from "../../widgets/dashboard";
import { FigureTable } from "../../widgets/figure-table";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { perMillion } from "./flow";
import { Latency } from "./latency";
import { WORDS } from "./words";
import styles from "./time.module.css";

/** How long messages take, and how many take forever. */
export function MessagePanels(props: { dashboard: Dashboard }) {
  const [calls, distribution] = props.dashboard.panels;
  return (
    <>
      {distribution && <Latency panel={distribution} className={styles.seven} />}
      {calls && (
        <MeasuredPanel panel={calls} words={WORDS.percentiles} flush className={styles.five}>
          <FigureTable
            panel={{
              ...calls,
              columns: [...calls.columns.slice(0, -1), LOST],
            }}
            of="call"
            words={{ [LOST]: perMillion }}
          />
        </MeasuredPanel>
      )}
    </>
  );
}

const LOST = "lost per million";
