import { type ReactNode, useMemo } from "react";
import type { ApiResponse, Schema } from "../../api/client";
import { useAlerts } from "../../state/pager";
import { useSeries } from "../../state/queries";
import { ErrorMessage } from "../../widgets/error-message";
import { alertTitle, type Limit, limitText } from "./alert-wording";
import { CHART_STEPS, firingLines, holds } from "./chart-lines";
import styles from "./charts.module.css";
import { SmallChart } from "./small-chart";

type Rule = ApiResponse<"/api/sandboxes/{id}/charts">["alerts"][number];

/** What an alert measures, with its threshold. */
export function AlertChart(props: { name: string; rules: readonly Rule[] }) {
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
  const [first, ...others] = [...new Set(charts.map(({ query }) => query))].map((query) => ({
    query,
    limits: limitsOf(charts.filter((each) => each.query === query)),
  }));
  return (
    first && (
      <div className={styles.page} role="group" aria-label={`Chart of ${name}`}>
        <FirstThatHolds title={alertTitle(name)} conditions={[first, ...others]} firing={firing} />
      </div>
    )
  );
}

interface Condition {
  readonly query: string;
  readonly limits: readonly Limit[];
}

function limitsOf(charts: readonly Schema<"AlertChart">[]): Limit[] {
  return charts.flatMap(({ comparison = "", threshold }) =>
    threshold === undefined ? [] : { comparison, value: threshold },
  );
}

/** Any of an alert's conditions can fire it. If none holds now, this charts the first. */
function FirstThatHolds(props: {
  title: string;
  conditions: readonly [Condition, ...Condition[]];
  firing: readonly Schema<"Labels">[];
  /** The chart of the alert's first condition, if these are the later ones. */
  fallback?: ReactNode;
}) {
  const { title, firing, fallback } = props;
  const [{ query, limits }, next, ...rest] = props.conditions;
  const { data, error, refetch } = useSeries(query, CHART_STEPS);
  if (!data) {
    return fallback ?? (error && <ErrorMessage problem={error} retry={refetch} />);
  }
  const thresholds = limits.map((limit) => ({
    name: limitText(limit),
    values: data.at.map(() => limit.value),
    isThreshold: true,
  }));
  const chart = (
    <SmallChart
      title={title}
      query={query}
      unit=""
      tone="page"
      at={data.at}
      lines={[...firingLines(data.series, firing), ...thresholds]}
      explain={(value) => [`Measures ${value}`, ...limits.map(limitText)].join(", ")}
    />
  );
  if (holds(data.series, limits)) {
    return chart;
  }
  return next ? (
    <FirstThatHolds {...props} conditions={[next, ...rest]} fallback={fallback ?? chart} />
  ) : (
    (fallback ?? chart)
  );
}
