import { quantity } from "../../base/quantity";
import { type DashboardPanel, isTrouble } from "../../widgets/dashboard";
import { MeasuredPanel } from "../../widgets/measured-panel";
import { Severity } from "../../widgets/severity";
import { columns } from "./flow";
import { WORDS } from "./words";
import styles from "./time.module.css";

/** How many calls took how long, up to those that never came back. */
export function Latency(props: { panel: DashboardPanel; className: string | undefined }) {
  const { panel } = props;
  return (
    <MeasuredPanel panel={panel} words={WORDS.distribution} className={props.className}>
      <ol className={styles.histogram}>
        {columns(panel.rows).map(({ label, share, height, severity }) => (
          <li
            key={label}
            data-level={severity}
            title={`${label} bucket: ${quantity(share, "share")} of requests`}
          >
            <span>
              {isTrouble(severity) && <Severity level={severity} iconOnly />}{" "}
              {quantity(share, "share")}
            </span>
            <svg aria-hidden>
              <rect y={`${100 - 100 * height}%`} width="100%" height="100%" />
            </svg>
            <span className="dim">{label}</span>
          </li>
        ))}
      </ol>
      <p className={styles.axis}>
        Percentage of requests in the last hour by latency bucket (upper bound; late = after the
        timeout; ∞ = no response)
      </p>
    </MeasuredPanel>
  );
}
