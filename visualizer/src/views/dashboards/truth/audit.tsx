import type { DashboardPanel } from "../../../widgets/dashboard";
import { Panel } from "../../../widgets/panel";
import { Question } from "./question";
import { AUDIT } from "./help";

/** The four checks of the daily audit, each of which should find nothing. */
export function Audit(props: { panels: readonly DashboardPanel[] }) {
  return (
    <Panel title="Daily Truth Audit" flush>
      <ul>
        {props.panels.map((panel) => (
          <Question key={panel.id} panel={panel} help={AUDIT[panel.id]} />
        ))}
      </ul>
    </Panel>
  );
}
