import { useSandbox } from "../../../state/sandbox";
import { type DashboardPanel, hasData } from "../../../widgets/dashboard";
import { History } from "../../../widgets/history";
import { Panel } from "../../../widgets/panel";
import { Question } from "./question";
import { earlierRuns, useTrend } from "./trend";
import styles from "./truth.module.css";
import { STANDUP } from "./help";

/** The daily standup questions and their trends. */
export function Standup(props: { panels: readonly DashboardPanel[] }) {
  const { id } = useSandbox();
  const trend = useTrend("standup");
  return (
    <Panel title="Daily Standup Dashboard" flush className={styles.standup}>
      <ul>
        {props.panels.map((panel) => {
          const now = panel.rows[0]?.figures[0];
          const before = trend && earlierRuns(trend, panel.id, id);
          return (
            <Question key={panel.id} panel={panel} help={STANDUP[panel.id]}>
              <div>
                {now && hasData(panel) && (
                  <History reading={now} label={panel.rows[0]?.label ?? panel.title} />
                )}
                <p className={styles.small} title={before?.values}>
                  {before?.summary}
                </p>
              </div>
            </Question>
          );
        })}
      </ul>
    </Panel>
  );
}
