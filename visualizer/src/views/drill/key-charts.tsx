import { useMemo } from "react";
import type { Schema } from "../../api/client";
import { useSeries } from "../../state/queries";
import { CHART_STEPS, largestLines } from "./chart-lines";
import { SmallChart } from "./small-chart";

/** The few charts that on-call looks at first. */
export function KeyCharts({ charts }: { charts: readonly Schema<"KeyChart">[] }) {
  return charts.map((chart) => <KeyChart key={chart.query} {...chart} />);
}

function KeyChart({ title, unit, query }: Schema<"KeyChart">) {
  const { data } = useSeries(query, CHART_STEPS);
  const lines = useMemo(() => largestLines(data?.series ?? []), [data]);
  return <SmallChart {...{ title, unit, query, lines }} at={data?.at} />;
}
