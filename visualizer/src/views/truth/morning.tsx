import { useSandbox } from "../../state/sandbox";
import { type DashboardPanel, isMeasured } from "../../widgets/dashboard";
import { History } from "../../widgets/history";
import { Panel } from "../../widgets/panel";
import { Question } from "./question";
import { earlier, useTrend } from "./trend";
import styles from "./truth.module.css";
import { STANDUP } from "./words";

/** What a team asks itself before the day begins, and whether the answers get better. */
export function Morning(props: { panels: readonly DashboardPanel[] }) {
  const { id } = useSandbox();
  const trend = useTrend("standup");
  return (
    <Panel title="Daily Standup Dashboard" flush className={styles.morning}>
      <ul>
        {props.panels.map((panel, i) => {
          const now = panel.rows[0]?.figures[0];
          const before = trend && earlier(trend, panel.title, id);
          return (
            <Question key={panel.title} panel={panel} words={STANDUP[i]}>
              <div>
                {now && isMeasured(panel) && (
                  <History reading={now} label={panel.rows[0]?.label ?? panel.title} />
                )}
                <p className={styles.small} title={before?.values}>
                  {before?.words}
                </p>
              </div>
            </Question>
          );
        })}
      </ul>
    </Panel>
  );
}
