import { SegmentedControl } from "@mantine/core";
import { useMemo } from "react";
import { useSearchParams } from "wouter";
import { startMillis } from "../../state/clock";
import { useDashboard } from "../../state/queries";
import { useClock } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { Findings } from "../../widgets/findings";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { markersOf, topicOf } from "./panels";
import { ServicePanel } from "./service-panel";
import styles from "./services.module.css";

const DASHBOARDS = [
  { value: "services", label: "Services" },
  { value: "slo", label: "SLO" },
];

/** The Services and SLO dashboards. */
export default function ServicesView() {
  const [search, setSearch] = useSearchParams();
  const name = search.get("dashboard") === "slo" ? "slo" : "services";
  const { data: dashboard, error, refetch } = useDashboard(name);
  const start = startMillis(useClock());
  const markers = useMemo(() => (dashboard ? markersOf(dashboard, start) : []), [dashboard, start]);
  if (!dashboard) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  return (
    <div className={styles.services}>
      <h1 className="sr-only">{dashboard.title}</h1>
      <MonitoringNotes of={{ notes: [dashboard.warning ?? []].flat() }} />
      <div className={styles.top}>
        <SegmentedControl
          size="xs"
          aria-label="Dashboard"
          data={DASHBOARDS}
          value={name}
          onChange={(value) => {
            setSearch(
              (old) => new URLSearchParams({ ...Object.fromEntries(old), dashboard: value }),
            );
          }}
        />
        <Findings
          topics={dashboard.panels.map(topicOf)}
          healthyText="No measured value exceeds its threshold."
        />
      </div>
      <div className={styles.panels}>
        {dashboard.panels.map((panel) => (
          <ServicePanel key={panel.id} panel={panel} markers={markers} />
        ))}
      </div>
    </div>
  );
}
