import { NativeSelect } from "@mantine/core";
import { callApi } from "../../api/client";
import { useClusterMap } from "../../state/cluster-map";
import { useOnce } from "../../state/queries";
import { useSandbox } from "../../state/sandbox";
import { EffectCharts } from "../../widgets/effect-charts";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import { AlertChart } from "./alert-chart";
import type { ChartChoice } from "./chart-choice";
import styles from "./charts.module.css";
import { KeyCharts } from "./key-charts";
import { ServiceCharts } from "./service-charts";

const SERVICES = "Services";
const USERS = "Effects on users";

/**
 * The charts of the services or of one system, after the chart of the newest page. Outside drills
 * and lessons, a trainer can also chart the effects on users, with which a story of steps begins.
 */
export function Charts(props: { service: string | undefined; choice: ChartChoice }) {
  const { alert, isAlertChosen, system, chooseSystem } = props.choice;
  const { isRestricted, isTrainer, isDrill, isLesson, hasSteps } = useSandbox();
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
  const users = isTrainer && !isDrill && !isLesson ? [USERS] : [];
  const stores = data.systems.map(({ name }) => name);
  const systems = [
    ...(map.traffic ? [SERVICES] : []),
    ...(hasSteps ? [...users, ...stores] : [...stores, ...users]),
  ];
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
          {alert !== undefined && (shown !== USERS || isAlertChosen) && (
            <AlertChart name={alert} rules={data.alerts} />
          )}
          {shown === USERS && <EffectCharts />}
          {shown === SERVICES && <ServiceCharts service={props.service} />}
          {shown !== USERS && shown !== SERVICES && (
            <KeyCharts charts={isRestricted ? charts : [...charts, data.clocks]} />
          )}
        </div>
      </div>
    </Panel>
  );
}
