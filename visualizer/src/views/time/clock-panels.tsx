import type { Dashboard } from "../../widgets/dashboard";
import { FigureTable } from "../../widgets/figure-table";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { WORDS } from "./words";
import { SkewMap } from "./skew-map";
import styles from "./time.module.css";

const yesOrNo = (value: number) => (value === 1 ? "yes" : "no");

/** How far apart the clocks are, and which of them will go on leaving. */
export function ClockPanels(props: { dashboard: Dashboard }) {
  const [offsets, machines] = props.dashboard.panels;
  return (
    <>
      {offsets && <SkewMap panel={offsets} className={styles.seven} />}
      {machines && (
        <MeasuredPanel panel={machines} words={WORDS.offsets} flush className={styles.five}>
          <FigureTable
            panel={machines}
            of="node"
            words={{ [machines.columns.at(-1) ?? ""]: yesOrNo }}
          />
        </MeasuredPanel>
      )}
    </>
  );
}
