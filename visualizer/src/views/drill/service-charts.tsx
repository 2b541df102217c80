import { type ReactNode, useMemo } from "react";
import { useClusterMap } from "../../state/cluster-map";
import { useDashboard, useSeries, useWindow } from "../../state/queries";
import { useSelectedTime } from "../../state/selected-time";
import { findPanel, type Reading } from "../../widgets/dashboard";
import { ErrorMessage } from "../../widgets/error-message";
import { Panel } from "../../widgets/panel";
import { TimeSeries } from "../../widgets/time-series";
import { CHART_STEPS } from "./chart-lines";
import styles from "./drill.module.css";
import { lineOf, SIGNALS } from "./signals";

/**
 * The rate, errors and latency of a service, by default of those that users call. A component that
 * exports none, such as a provider, is shown as its callers count it.
 */
export function ServiceCharts({ service, side }: { service: string | undefined; side: ReactNode }) {
  const { data: dashboard, error, refetch } = useDashboard("services");
  const traffic = useClusterMap().data?.traffic;
  const users = traffic?.components.filter(({ kind }) => kind === "users").map(({ name }) => name);
  const entries = traffic?.edges.filter(({ from }) => users?.includes(from)).map(({ to }) => to);
  const names = service ?? [...new Set(entries)].join(", ");
  const own = dashboard && findPanel(dashboard, "services");
  const isCallee =
    service !== undefined &&
    !own?.rows.some(({ label, figures }) => label === service && figures[0]?.value !== null);
  const panel = isCallee ? dashboard && findPanel(dashboard, "dependencies") : own;
  return (
    <Panel
      title={
        <>
          {names || "Requests"} {isCallee && <span className="dim">as its callers count it</span>}
        </>
      }
      side={side}
      flush
    >
      {error && !dashboard && <ErrorMessage problem={error} retry={refetch} />}
      {dashboard && !panel?.rows.length && <p className={styles.none}>No metrics yet.</p>}
      <div className={styles.signals}>
        {SIGNALS.map((signal) => {
          const index = panel?.columns.indexOf(signal.column) ?? -1;
          const reading = panel?.rows.map((row) => row.figures[index]).find((each) => each?.query);
          const label = isCallee ? "server_address" : "app";
          return reading && <Chart key={signal.column} {...{ signal, reading, label, names }} />;
        })}
      </div>
    </Panel>
  );
}

function Chart(props: {
  signal: (typeof SIGNALS)[number];
  reading: Reading;
  label: string;
  names: string;
}) {
  const { signal, label, names } = props;
  const { data } = useSeries(props.reading.query, CHART_STEPS);
  const span = useWindow();
  const [, choose] = useSelectedTime();
  const lines = useMemo(
    () =>
      data && [
        { name: signal.title, values: lineOf(data, label, names.split(", "), signal.combine) },
      ],
    [data, signal, label, names],
  );
  return (
    data &&
    lines && (
      <TimeSeries
        isCompact
        label={`${signal.title} of ${names}`}
        at={data.at}
        lines={lines}
        window={span}
        unit={props.reading.unit}
        onChoose={choose}
      />
    )
  );
}
