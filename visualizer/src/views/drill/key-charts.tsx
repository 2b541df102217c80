import { useMemo } from "react";
import type { Schema } from "../../api/client";
import { quantity } from "../../base/quantity";
import { useSeries, useWindow } from "../../state/queries";
import { useSelectedTime } from "../../state/selected-time";
import { QueryLink } from "../../widgets/query-link";
import { TimeSeries } from "../../widgets/time-series";
import { CHART_STEPS, largestLines } from "./chart-lines";
import styles from "./charts.module.css";

/** The few charts that on-call looks at first. */
export function KeyCharts({ charts }: { charts: readonly Schema<"KeyChart">[] }) {
  return (
    <div className={styles.room} role="group" aria-label="Charts" tabIndex={0}>
      <div className={styles.keyCharts}>
        {charts.map((chart) => (
          <KeyChart key={chart.query} {...chart} />
        ))}
      </div>
    </div>
  );
}

/** In place of a legend, its heading names the node with the largest value. */
function KeyChart({ title, unit, query }: Schema<"KeyChart">) {
  const { data } = useSeries(query, CHART_STEPS);
  const span = useWindow();
  const [, choose] = useSelectedTime();
  const lines = useMemo(() => largestLines(data?.series ?? []), [data]);
  const [largest] = lines;
  const value = largest?.values.at(-1) ?? null;
  return (
    <div className={styles.keyChart}>
      <p>
        <QueryLink query={query}>{title}</QueryLink> <b>{quantity(value, unit)}</b>
        {lines.length > 1 && value !== 0 && value !== null && ` on ${largest?.name}`}
      </p>
      {data && (
        <TimeSeries
          isCompact
          label={title}
          at={data.at}
          lines={lines}
          window={span}
          unit={unit}
          onChoose={choose}
        />
      )}
    </div>
  );
}
