import { useMemo } from "react";
import { useClusterMap } from "../../state/cluster-map";
import { useDashboard, useSeries } from "../../state/queries";
import { findPanel, type Reading } from "../../widgets/dashboard";
import { ErrorMessage } from "../../widgets/error-message";
import { CHART_STEPS } from "./chart-lines";
import styles from "./charts.module.css";
import { lineOf, SIGNALS } from "./signals";
import { SmallChart } from "./small-chart";

/**
 * The rate, errors and latency of a service, by default of those that users call. A component that
 * exports none, such as a provider, is shown as its callers count it.
 */
export function ServiceCharts({ service }: { service: string | undefined }) {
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
  if (!dashboard) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  if (!panel?.rows.length) {
    return <p className={styles.none}>No metrics yet.</p>;
  }
  return SIGNALS.map((signal) => {
    const index = panel.columns.indexOf(signal.column);
    const reading = panel.rows.map((row) => row.figures[index]).find((each) => each?.query);
    return reading && <Chart key={signal.column} {...{ signal, reading, isCallee, names }} />;
  });
}

function Chart(props: {
  signal: (typeof SIGNALS)[number];
  reading: Reading;
  isCallee: boolean;
  names: string;
}) {
  const { signal, reading, isCallee, names } = props;
  const { data } = useSeries(reading.query, CHART_STEPS);
  const lines = useMemo(() => {
    const label = isCallee ? "server_address" : "app";
    const values = data ? lineOf(data, label, names.split(", "), signal.combine) : [];
    return [{ name: signal.title, values }];
  }, [data, signal, isCallee, names]);
  return (
    <SmallChart
      title={names ? `${signal.title} of ${names}` : signal.title}
      query={reading.query}
      unit={reading.unit}
      at={data?.at}
      lines={lines}
      tone={signal.column === "errors" ? "alert" : "accent"}
      note={isCallee ? "As its callers count it." : undefined}
    />
  );
}
