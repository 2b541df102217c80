import { NativeSelect } from "@mantine/core";
import { callApi } from "../../api/client";
import { useClusterMap } from "../../state/cluster-map";
import { useOnce } from "../../state/queries";
import { useSandbox } from "../../state/sandbox";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import { AlertChart } from "./alert-chart";
import type { ChartChoice } from "./chart-choice";
import styles from "./charts.module.css";
import { KeyCharts } from "./key-charts";
import { ServiceCharts } from "./service-charts";

const SERVICES = "Services";

/** The charts of the services or of one system, after the chart of the newest page. */
export function Charts(props: { service: string | undefined; choice: ChartChoice }) {
  const { alert, system, chooseSystem } = props.choice;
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
  const shown = system ?? systems[0];
  const side = systems.length > 1 && (
    <NativeSelect
      size="xs"
      className={styles.subject}
      aria-label="Charts of"
      data={systems}
      value={shown}
      onChange={(event) => {
        chooseSystem(event.currentTarget.value);
      }}
    />
  );
  const charts = data.systems.find(({ name }) => name === shown)?.charts ?? [];
  return (
    <Panel title="Charts" side={side} flush>
      <div className={styles.room} role="group" aria-label="Charts" tabIndex={0}>
        <div className={styles.charts}>
          {alert !== undefined && <AlertChart name={alert} rules={data.alerts} />}
          {shown === SERVICES ? (
            <ServiceCharts service={props.service} />
          ) : (
            <KeyCharts charts={isRestricted ? charts : [...charts, data.clocks]} />
          )}
        </div>
      </div>
    </Panel>
  );
}
