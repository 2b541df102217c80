import { formatCounts } from "../base/name-counts";
import { useAlerts } from "../state/pager";
import { silenceOf } from "../state/silences";
import { Severity } from "../widgets/severity";
import styles from "./role-badge.module.css";

/** The number of firing alerts and of silenced ones. */
export function FiringAlerts() {
  const { data } = useAlerts();
  if (!data) {
    return null;
  }
  const firing = data.alerts.filter((alert) => alert.state === "firing");
  const silenced = firing.filter(({ labels }) =>
    silenceOf(labels, data.silences, data.virtualSeconds),
  ).length;
  const unsilenced = firing.length - silenced;
  const parts = [
    ...(unsilenced > 0 ? [`${unsilenced} firing`] : []),
    ...(silenced > 0 ? [`${silenced} silenced`] : []),
  ];
  return (
    <span
      className={styles.badge}
      title={formatCounts(firing.map(({ alertname }) => alertname)) || "No alerts are firing"}
    >
      <Severity
        level={unsilenced > 0 ? "alert" : silenced > 0 ? "none" : "ok"}
        word={parts.join(", ") || "no alerts"}
      />
    </span>
  );
}
