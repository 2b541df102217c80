import { NativeSelect } from "@mantine/core";
import { useMemo } from "react";
import { startMillis } from "../../../state/clock";
import { useDashboard } from "../../../state/queries";
import { useClock } from "../../../state/sandbox";
import { useUrlParameter } from "../../../state/url-parameter";
import { ErrorMessage } from "../../../widgets/error-message";
import { Findings } from "../../../widgets/findings";
import { MonitoringNotes } from "../../../widgets/monitoring-notes";
import { COMPARISONS, markersOf, topicOf } from "./panels";
import { ServicePanel } from "./service-panel";
import styles from "./services.module.css";

/** The Services and SLO dashboards. */
export default function ServicesDashboard({ name }: { name: "services" | "slo" }) {
  const [compare, setCompare] = useUrlParameter("compare");
  const comparison = COMPARISONS.find(({ value }) => value === compare);
  const { data: dashboard, error, refetch } = useDashboard(name);
  const start = startMillis(useClock());
  const markers = useMemo(() => (dashboard ? markersOf(dashboard, start) : []), [dashboard, start]);
  if (!dashboard) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  return (
    <div className={styles.services}>
      <MonitoringNotes of={{ notes: [dashboard.warning ?? []].flat() }} />
      <div className={styles.top}>
        <NativeSelect
          size="xs"
          aria-label="Compare with"
          data={[{ value: "none", label: "No comparison" }, ...COMPARISONS]}
          value={comparison?.value ?? "none"}
          onChange={(event) => {
            setCompare(event.currentTarget.value);
          }}
        />
        <Findings
          topics={dashboard.panels.map(topicOf)}
          healthyText="No measured value exceeds its threshold."
        />
      </div>
      <div className={styles.panels}>
        {dashboard.panels.map((panel) => (
          <ServicePanel key={panel.id} panel={panel} markers={markers} comparison={comparison} />
        ))}
      </div>
    </div>
  );
}
