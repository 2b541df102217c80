import type { SeriesTable } from "../../api/range-query";
import { seriesNames } from "../../base/series-names";
import type { Line } from "../../widgets/time-series";

type Series = SeriesTable["series"][number];

export const CHART_STEPS = 60;

/** With a threshold, these use each color once. */
const MAX_LINES = 6;

/** The series whose last values are furthest from zero, the furthest first. */
export function largestLines(series: readonly Series[]): Line[] {
  return linesBy(series, ({ values }) => Math.abs(values.at(-1) ?? 0));
}

/** The series of an alert's condition, first those that fire with one of the given label sets. */
export function firingLines(
  series: readonly Series[],
  firing: readonly Readonly<Record<string, string>>[],
): Line[] {
  const fires = ({ labels }: Series) =>
    firing.some((alert) =>
      Object.entries(labels).every(([name, value]) => name === "__name__" || alert[name] === value),
    );
  return linesBy(series, (each) => Number(fires(each)));
}

function linesBy(series: readonly Series[], rank: (series: Series) => number): Line[] {
  const names = series.length === 1 ? ["value"] : seriesNames(series.map(({ labels }) => labels));
  return series
    .map((each, i) => ({ name: names[i] ?? "", values: each.values, rank: rank(each) }))
    .sort((a, b) => b.rank - a.rank)
    .slice(0, MAX_LINES)
    .map(({ name, values }) => ({ name, values }));
}
