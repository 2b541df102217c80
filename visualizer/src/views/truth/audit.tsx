import type { DashboardPanel } from "../../widgets/dashboard";
import { Panel } from "../../widgets/panel";
import { Question } from "./question";
import { AUDIT } from "./words";

/** Four questions whose answers should all be none. */
export function Audit(props: { panels: readonly DashboardPanel[] }) {
  return (
    <Panel title="Daily Truth Audit" flush>
      <ul>
        {props.panels.map((panel, i) => (
          <Question key={panel.title} panel={panel} words={AUDIT[i]} />
        ))}
      </ul>
    </Panel>
  );
}
