import { NativeSelect, SegmentedControl } from "@mantine/core";
import { useMemo } from "react";
import { useSearchParams } from "wouter";
import { startMillis } from "../../state/clock";
import { useDashboard } from "../../state/queries";
import { useClock } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { Findings } from "../../widgets/findings";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { COMPARISONS, markersOf, topicOf } from "./panels";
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
  const comparison = COMPARISONS.find(({ value }) => value === search.get("compare"));
  const set = (key: string, value: string) => {
    setSearch((old) => new URLSearchParams({ ...Object.fromEntries(old), [key]: value }));
  };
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
            set("dashboard", value);
          }}
        />
        <NativeSelect
          size="xs"
          aria-label="Compare with"
          data={[{ value: "none", label: "No comparison" }, ...COMPARISONS]}
          value={comparison?.value ?? "none"}
          onChange={(event) => {
            set("compare", event.currentTarget.value);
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
