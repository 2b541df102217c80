import type { SeriesTable } from "../../api/range-query";
import { seriesNames } from "../../base/series-names";
import type { Line } from "../../widgets/time-series";
import type { Limit } from "./alert-wording";

type Series = SeriesTable["series"][number];

export const CHART_STEPS = 60;

/** With a threshold, these use each color once. */
const MAX_LINES = 6;

/** The series whose last values are furthest from zero, the furthest first. */
export function largestLines(series: readonly Series[]): Line[] {
  const names = series.length === 1 ? ["value"] : seriesNames(series.map(({ labels }) => labels));
  const sizeOf = ({ values }: Line) => Math.abs(values.at(-1) ?? 0);
  return series
    .map(({ values }, i) => ({ name: names[i] ?? "", values }))
    .sort((a, b) => sizeOf(b) - sizeOf(a))
    .slice(0, MAX_LINES);
}

/** The series of a condition that have the labels of a firing alert, or else the largest. */
export function firingLines(
  series: readonly Series[],
  firing: readonly Readonly<Record<string, string>>[],
): Line[] {
  const fires = ({ labels }: Series) =>
    firing.some((alert) =>
      Object.entries(labels).every(([name, value]) => name === "__name__" || alert[name] === value),
    );
  return largestLines(series.some(fires) ? series.filter(fires) : series);
}

const COMPARISONS: Readonly<Record<string, (value: number, limit: number) => boolean>> = {
  ">": (value, limit) => value > limit,
  ">=": (value, limit) => value >= limit,
  "<": (value, limit) => value < limit,
  "<=": (value, limit) => value <= limit,
  "==": (value, limit) => value === limit,
  "!=": (value, limit) => value !== limit,
};

/** Whether the last value of any series passes a limit. Without limits, any value is enough. */
export function holds(series: readonly Series[], limits: readonly Limit[]): boolean {
  const passes = (last: number) =>
    limits.length === 0 ||
    limits.some(({ comparison, value }) => COMPARISONS[comparison]?.(last, value));
  return series.flatMap(({ values }) => values.at(-1) ?? []).some(passes);
}
