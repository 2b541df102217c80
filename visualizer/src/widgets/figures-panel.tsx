import { quantity } from "../base/quantity";
import { type DashboardPanel, isUnhealthy, type PanelHelp, worst } from "./dashboard";
import styles from "./figures-panel.module.css";
import { History } from "./history";
import { MeasuredPanel } from "./measured-panel";
import { Severity } from "./severity";

/** A few values with their target, and the history of the worst one. */
export function FiguresPanel(props: {
  panel: DashboardPanel;

  help: PanelHelp | undefined;
}) {
  const { panel } = props;
  const main = worst(panel);
  return (
    <MeasuredPanel panel={panel} help={props.help}>
      <div className={styles.figures}>
        <dl>
          {panel.rows.map(({ label, figures: [reading] }) => (
            <div key={label} className={styles.row}>
              <dt>{label}</dt>
              <dd>
                {quantity(reading?.value ?? null, reading?.unit ?? "")}{" "}
                {reading && isUnhealthy(reading.severity) && (
                  <Severity level={reading.severity} iconOnly />
                )}
              </dd>
            </div>
          ))}
        </dl>
        <div className={styles.foot}>
          <p className={styles.target}>{panel.target && `Target: ${panel.target}`}</p>
          {main && <History reading={main.reading} label={main.row.label} />}
        </div>
      </div>
    </MeasuredPanel>
  );
}
