import type { DashboardPanel } from "../../widgets/dashboard";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { VERSIONS } from "./words";
import { Shares } from "./shares";

/** Which versions run, and on how many of the nodes. */
export function Versions(props: { panel: DashboardPanel }) {
  const { panel } = props;
  return (
    <MeasuredPanel panel={panel} words={VERSIONS}>
      <Shares rows={panel.rows} />
      <p className="dim">{`Target: ${panel.target}`}</p>
    </MeasuredPanel>
  );
}
