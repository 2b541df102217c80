import { quantity } from "../../../base/quantity";
import { type DashboardPanel, isUnhealthy } from "../../../widgets/dashboard";
import { MeasuredPanel } from "../../../widgets/measured-panel";
import { ScrollRegion } from "../../../widgets/scroll-region";
import { Severity } from "../../../widgets/severity";
import { columns } from "./flow";
import { HELP } from "./help";
import styles from "./time.module.css";

/** A latency histogram that includes requests without a response. */
export function Latency(props: { panel: DashboardPanel; className: string | undefined }) {
  const { panel } = props;
  return (
    <MeasuredPanel panel={panel} help={HELP.distribution} className={props.className}>
      <ScrollRegion label="Latency buckets">
        <ol className={styles.histogram}>
          {columns(panel.rows).map(({ label, fraction, height, severity }) => (
            <li
              key={label}
              data-level={severity}
              title={`${label} bucket: ${quantity(fraction, "share")} of requests`}
            >
              <span>
                {isUnhealthy(severity) && <Severity level={severity} iconOnly />}{" "}
                {quantity(fraction, "share")}
              </span>
              <svg aria-hidden>
                <rect y={`${100 - 100 * height}%`} width="100%" height="100%" />
              </svg>
              <span className="dim">{label}</span>
            </li>
          ))}
        </ol>
      </ScrollRegion>
      <p className={styles.axis}>
        Percentage of requests in the last hour by latency bucket (upper bound; late = after the
        timeout; ∞ = no response)
      </p>
    </MeasuredPanel>
  );
}
