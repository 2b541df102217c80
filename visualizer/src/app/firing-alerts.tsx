import { counted } from "../base/counted";
import { useAlerts } from "../state/pager";
import { silenceOf } from "../state/silences";
import { Severity } from "../widgets/severity";
import styles from "./role-badge.module.css";

/** How many alerts fire now, and how many of them nobody hears. */
export function FiringAlerts() {
  const { data } = useAlerts();
  if (!data) {
    return null;
  }
  const firing = data.alerts.filter((alert) => alert.state === "firing");
  const silenced = firing.filter(({ labels }) =>
    silenceOf(labels, data.silences, data.virtualSeconds),
  ).length;
  const heard = firing.length - silenced;
  const words = [
    ...(heard > 0 ? [`${heard} firing`] : []),
    ...(silenced > 0 ? [`${silenced} silenced`] : []),
  ];
  return (
    <span
      className={styles.badge}
      title={counted(firing.map(({ alertname }) => alertname)) || "No alerts are firing"}
    >
      <Severity
        level={heard > 0 ? "alert" : silenced > 0 ? "none" : "ok"}
        word={words.join(", ") || "no alerts"}
      />
    </span>
  );
}
