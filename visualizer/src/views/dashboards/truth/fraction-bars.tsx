import { quantity } from "../../../base/quantity";
import { isUnhealthy, type Row } from "../../../widgets/dashboard";
import { Severity } from "../../../widgets/severity";
import styles from "./truth.module.css";

/** Fractions of a whole, as bars. */
export function FractionBars(props: { rows: readonly Row[] }) {
  return (
    <dl className={styles.fractions}>
      {props.rows.map(({ label, figures: [reading] }) => {
        const level = reading?.severity ?? "none";
        const value = reading?.value ?? null;
        return (
          <div key={label} className={styles.fraction} data-level={level}>
            <dt title={label}>{label}</dt>
            <dd>
              {isUnhealthy(level) && <Severity level={level} iconOnly />} {quantity(value, "share")}
            </dd>
            <svg className={styles.bar} aria-hidden>
              <rect width={`${100 * (value ?? 0)}%`} height="4" />
            </svg>
          </div>
        );
      })}
    </dl>
  );
}
