import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import { Severity } from "../../widgets/severity";
import { Reasons } from "./reasons";
import styles from "./rules.module.css";

/** The outcome of each requirement. */
export function Requirements(props: { report: Schema<"TuningReport"> }) {
  const { required } = props.report;
  return required.length === 0 ? null : (
    <Panel title="Requirements" flush>
      <ul className={styles.silent}>
        {required.map(({ what, met, found, status, reasons = [] }, i) => (
          <li key={i}>
            {status === "not-tested" ? (
              <Severity level="warn" word="not tested" />
            ) : (
              <Severity level={met ? "ok" : "page"} word={met ? "met" : "not met"} />
            )}
            <div>
              <b>{what}</b> {found}
              {reasons.map((reason) => (
                <p key={reason} className="dim">
                  {reason}
                </p>
              ))}
            </div>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

/** Alerts that fired and reached no receiver. */
export function Delivery(props: { report: Schema<"TuningReport"> }) {
  const lines = props.report.rules
    .map(({ name, undelivered = [] }) => ({ name, texts: undelivered }))
    .filter(({ texts }) => texts.length > 0);
  // A warning that its critical twin inhibits is no cause for alarm.
  const hidesFault = props.report.matrix?.some(({ outcome }) => outcome === "undelivered");
  return lines.length === 0 ? null : (
    <Panel title="Undelivered alerts" {...(hidesFault && { level: "alert" })} flush>
      <Reasons lines={lines} />
    </Panel>
  );
}
