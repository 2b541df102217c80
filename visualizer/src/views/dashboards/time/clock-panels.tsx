import { type Dashboard, findPanel } from "../../../widgets/dashboard";
import { FigureTable } from "../../../widgets/figure-table";
import { MeasuredPanel } from "../../../widgets/measured-panel";
import { HELP } from "./help";
import { SkewMap } from "./skew-map";
import styles from "./time.module.css";

const yesOrNo = (value: number) => (value === 1 ? "yes" : "no");

/** Clock offsets and drift. */
export function ClockPanels(props: { dashboard: Dashboard }) {
  const offsets = findPanel(props.dashboard, "skew-heatmap");
  const machines = findPanel(props.dashboard, "clock-offsets");
  return (
    <>
      {offsets && <SkewMap panel={offsets} className={styles.seven} />}
      {machines && (
        <MeasuredPanel panel={machines} help={HELP.offsets} flush className={styles.five}>
          <FigureTable
            panel={machines}
            of="node"
            formats={{ [machines.columns.at(-1) ?? ""]: yesOrNo }}
          />
        </MeasuredPanel>
      )}
    </>
  );
}
