import { useDashboard } from "../../state/questions";
import { FiguresPanel } from "../../widgets/figures-panel";
import { Findings } from "../../widgets/findings";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { Trouble } from "../../widgets/trouble";
import { Audit } from "./audit";
import { Confidence } from "./confidence";
import { Morning } from "./morning";
import { HEALTH } from "./words";
import styles from "./truth.module.css";
import { Versions } from "./versions";

/** Whether the cluster agrees with itself. */
export default function TruthView() {
  const health = useDashboard("truth-health");
  const audit = useDashboard("truth-audit");
  const morning = useDashboard("standup");
  if (!health.data || !audit.data || !morning.data) {
    const failed = [health, audit, morning].find((each) => each.error);
    return failed?.error && <Trouble problem={failed.error} retry={failed.refetch} />;
  }
  const confidence = health.data.panels.at(-1);
  const panels = health.data.panels.filter((panel) => panel !== confidence);
  return (
    <div className={styles.truth}>
      <h1 className="sr-only">Truth health</h1>
      <MonitoringNotes
        of={{ notes: [health, audit, morning].flatMap(({ data }) => data.warning ?? []) }}
      />
      <Findings
        topics={[...panels, ...audit.data.panels, ...morning.data.panels].map((panel) => ({
          title: panel.title,
          panels: [panel],
        }))}
        calm="All consistency metrics are within their thresholds."
      />
      <div className={styles.health}>
        {confidence && <Confidence panel={confidence} />}
        {panels.map((panel, i) =>
          panel.form === "bars" ? (
            <Versions key={panel.title} panel={panel} />
          ) : (
            <FiguresPanel key={panel.title} panel={panel} words={HEALTH[i]} />
          ),
        )}
      </div>
      <div className={styles.questions}>
        <Audit panels={audit.data.panels} />
        <Morning panels={morning.data.panels} />
      </div>
    </div>
  );
}
