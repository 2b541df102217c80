import type { DashboardPanel } from "../../../widgets/dashboard";
import { MeasuredPanel } from "../../../widgets/measured-panel";
import { VERSIONS } from "./help";
import { FractionBars } from "./fraction-bars";

/** The fraction of nodes that run each version. */
export function Versions(props: { panel: DashboardPanel }) {
  const { panel } = props;
  return (
    <MeasuredPanel panel={panel} help={VERSIONS}>
      <FractionBars rows={panel.rows} />
      <p className="dim">{`Target: ${panel.target}`}</p>
    </MeasuredPanel>
  );
}
