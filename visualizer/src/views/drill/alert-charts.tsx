import { useMemo } from "react";
import type { ApiResponse, Schema } from "../../api/client";
import { useAlerts } from "../../state/pager";
import { useSeries, useWindow } from "../../state/queries";
import { useSelectedTime } from "../../state/selected-time";
import { ErrorMessage } from "../../widgets/error-message";
import { QueryLink } from "../../widgets/query-link";
import { TimeSeries } from "../../widgets/time-series";
import { CHART_STEPS, firingLines, meets } from "./chart-lines";
import styles from "./charts.module.css";

type Rule = ApiResponse<"/api/sandboxes/{id}/charts">["alerts"][number];

/** What an alert measures, with its threshold. */
export function AlertCharts(props: { name: string; rules: readonly Rule[] }) {
  const { name } = props;
  const { data } = useAlerts();
  const firing = useMemo(
    () =>
      (data?.alerts ?? [])
        .filter(({ alertname, state }) => alertname === name && state === "firing")
        .map(({ labels }) => labels),
    [data?.alerts, name],
  );
  // Rules can share a name, such as a warning and a page with different thresholds.
  const named = props.rules.filter((rule) => rule.name === name);
  const active = named.filter((rule) =>
    firing.some((labels) => Object.entries(rule.labels).every(([key, v]) => labels[key] === v)),
  );
  const charts = (active.length > 0 ? active : named).flatMap((rule) => rule.charts);
  return (
    <div className={styles.room} role="group" aria-label={`Chart of ${name}`} tabIndex={0}>
      <div className={styles.alertCharts}>
        {[...new Set(charts.map(({ query }) => query))].map((query) => (
          <Chart
            key={query}
            query={query}
            limits={limitsOf(charts.filter((each) => each.query === query))}
            firing={firing}
          />
        ))}
      </div>
    </div>
  );
}

interface Limit {
  readonly comparison: string;
  readonly value: number;
}

function limitsOf(charts: readonly Schema<"AlertChart">[]): Limit[] {
  return charts.flatMap(({ comparison = "", threshold }) =>
    threshold === undefined ? [] : { comparison, value: threshold },
  );
}

function Chart(props: {
  query: string;
  limits: readonly Limit[];
  firing: readonly Schema<"Labels">[];
}) {
  const { query, limits, firing } = props;
  const { data, error, refetch } = useSeries(query, CHART_STEPS);
  const span = useWindow();
  const [, choose] = useSelectedTime();
  if (!data) {
    return error && <ErrorMessage problem={error} retry={refetch} />;
  }
  const thresholds = limits.map(({ comparison, value }) => ({
    name: `fires if ${comparison}`,
    values: data.at.map(() => value),
    isThreshold: true,
  }));
  const isMet = limits.some(({ comparison, value }) => meets(data.series, comparison, value));
  return (
    <div className={styles.alertChart} data-met={isMet}>
      <p>
        <QueryLink query={query}>{query}</QueryLink>
      </p>
      <TimeSeries
        label={query}
        at={data.at}
        lines={[...firingLines(data.series, firing), ...thresholds]}
        window={span}
        unit=""
        onChoose={choose}
      />
    </div>
  );
}
