import { type DashboardPanel, worst } from "./dashboard";
import { rules } from "./limits";
import styles from "./panel-tools.module.css";
import { QueryLink } from "./query-link";
import { Severity } from "./severity";
import { InfoPopover } from "./info-popover";

/** A panel's query link, thresholds and their rationale. */
export function PanelTools(props: {
  panel: DashboardPanel;
  title: string;
  why: string | undefined;
}) {
  const { panel, title, why } = props;
  const query = worst(panel)?.reading.query;
  return (
    <span className={styles.tools}>
      {query && <QueryLink query={query} about={title} />}
      <InfoPopover about={title}>
        {rules(panel).map(({ of, bounds }) => (
          <p key={of} className={styles.rule}>
            {bounds.map(({ level, text }) => (
              <span key={level}>
                <Severity level={level} iconOnly /> {text}
              </span>
            ))}
            {of && <span className="dim">{of}</span>}
          </p>
        ))}
        <p>{why}</p>
      </InfoPopover>
    </span>
  );
}
