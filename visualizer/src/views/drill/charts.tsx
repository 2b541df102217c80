import { NativeSelect } from "@mantine/core";
import { callApi } from "../../api/client";
import { useClusterMap } from "../../state/cluster-map";
import { useOnce } from "../../state/queries";
import { useSandbox } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import { AlertCharts } from "./alert-charts";
import type { ChartChoice, ChartSubject } from "./chart-choice";
import styles from "./charts.module.css";
import { KeyCharts } from "./key-charts";
import { ServiceCharts } from "./service-charts";

const SERVICES = "Services";

/** The chart of the newest page, or those of the services or of one system. */
export function Charts(props: { service: string | undefined; choice: ChartChoice }) {
  const { subject, pages, choose } = props.choice;
  const { isRestricted } = useSandbox();
  const map = useClusterMap().data;
  const { data, error, refetch } = useOnce(
    ["charts"],
    (details) => callApi("/api/sandboxes/{id}/charts", details),
    true,
  );
  if (!data || !map) {
    return (
      <Panel title="Charts">{error && <ErrorMessage problem={error} retry={refetch} />}</Panel>
    );
  }
  const systems = [...(map.traffic ? [SERVICES] : []), ...data.systems.map(({ name }) => name)];
  const alerts = [...pages.map(({ name }) => name), ...("alert" in subject ? [subject.alert] : [])];
  const options = new Map<string, ChartSubject>([
    ...alerts.map((alert) => [`Page: ${alert}`, { alert }] as const),
    ...systems.map((system) => [system, { system }] as const),
  ]);
  const shown = "alert" in subject ? `Page: ${subject.alert}` : (subject.system ?? systems[0]);
  const side = options.size > 1 && (
    <NativeSelect
      size="xs"
      className={styles.subject}
      aria-label="Charts of"
      data={[...options.keys()]}
      value={shown}
      onChange={(event) => {
        choose(options.get(event.currentTarget.value) ?? subject);
      }}
    />
  );
  if ("alert" in subject) {
    return (
      <Panel title="Chart" side={side} flush>
        <AlertCharts name={subject.alert} rules={data.alerts} />
      </Panel>
    );
  }
  if (shown === SERVICES) {
    return <ServiceCharts service={props.service} side={side} />;
  }
  const charts = data.systems.find(({ name }) => name === shown)?.charts ?? [];
  return (
    <Panel title="Charts" side={side} flush>
      <KeyCharts charts={isRestricted ? charts : [...charts, data.clocks]} />
    </Panel>
  );
}
