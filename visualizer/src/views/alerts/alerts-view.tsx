import { useAlerts } from "../../state/pager";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { Trouble } from "../../widgets/trouble";
import { ActiveAlerts } from "./active-alerts";
import styles from "./alerts.module.css";
import { Pager } from "./pager";
import { useRules } from "./questions";
import { RuleList } from "./rule-list";
import { Silences } from "./silences";

/** Who was told of what, who takes it, and what could have told earlier. */
export default function AlertsView() {
  const { data: heard, error, refetch } = useAlerts();
  const { data: groups } = useRules();
  if (!heard) {
    return error && <Trouble problem={error} retry={refetch} />;
  }
  return (
    <div className={styles.alerts}>
      <div className={styles.column}>
        <ActiveAlerts
          alerts={heard.alerts}
          acknowledged={heard.acknowledged}
          silences={heard.silences}
        />
        <MonitoringNotes of={heard} />
        {groups && <RuleList groups={groups} alerts={heard.alerts} />}
      </div>
      <div className={styles.column}>
        <Silences silences={heard.silences} />
        <Pager pages={heard.pages} />
      </div>
    </div>
  );
}
