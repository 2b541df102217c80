// ValueAxis.java has the same scale for the HTML report.
import type { Schema } from "../../api/client";
import { quantity } from "../../base/quantity";
import { roundStep } from "../../widgets/chart-scale";
import { type Chart, hasThreshold, settingAt } from "./threshold-setting";

/** The vertical axis of a threshold's chart. */
export interface ValueAxis {
  /** Whether it is logarithmic far from the usual value, so that spikes do not flatten the rest. */
  readonly isCompressed: boolean;
  /** Where a value lies, from 0 at the bottom to 1 at the top. */
  readonly fraction: (value: number) => number;
  readonly ticks: readonly number[];
}

/** A linear axis spans at most this many times the distance that must stay readable. */
const MAX_LINEAR_RATIO = 15;
const TICK_FRACTIONS = [0, 0.25, 0.5, 0.75, 1];
/** How far a tick may move to reach a round value, as a fraction of the axis. */
const TICK_TOLERANCE = 0.08;

export function valueAxis(chart: Chart): ValueAxis {
  const values = finite(chart.upper ? chart.high : chart.low);
  const marked = markedThresholds(chart);
  const all = finite([...chart.low, ...chart.high, ...marked, firstUnreached(chart, values)]);
  const low = quantile(all, 0);
  const high = quantile(all, 1);
  if (low === high) {
    return { isCompressed: false, fraction: () => 0.5, ticks: all.slice(0, 1) };
  }
  const usual = quantile(values, 0.5);
  const detail = readableDistance(marked, values, usual);
  return detail > 0 && high - low > MAX_LINEAR_RATIO * detail
    ? compressed(low, high, usual, detail)
    : linear(low, high);
}

/** The index of the threshold that is drawn closest to a height. */
export function nearestThreshold(chart: Chart, axis: ValueAxis, fraction: number): number {
  const distances = chart.thresholds.map((value) => Math.abs(axis.fraction(value) - fraction));
  return distances.indexOf(Math.min(...distances));
}

const SIZES = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];

/** Formats a value in its unit, as ValueUnit.java does: `1d 3h`, `1.5 GiB`, `99.95%`. */
export function valueLabel(value: number, unit: Schema<"ValueUnit"> = "none"): string {
  switch (unit) {
    case "none":
      return numberLabel(value);
    case "seconds":
      return `${value < 0 ? "-" : ""}${quantity(Math.abs(value), "seconds")}`;
    case "bytes":
      return sizeLabel(value);
    case "ratio":
      return `${numberLabel(100 * value)}%`;
    case "percent":
      return `${numberLabel(value)}%`;
    case "per-second":
      return `${numberLabel(value)}/s`;
    case "bytes-per-second":
      return `${sizeLabel(value)}/s`;
  }
}

function sizeLabel(bytes: number): string {
  const power = Math.floor(Math.log2(Math.max(Math.abs(bytes), 1)) / 10);
  const index = Math.min(power, SIZES.length - 1);
  return `${Number((bytes / 1024 ** index).toPrecision(4))} ${SIZES[index] ?? ""}`;
}

/** Formats a number: `0.9995`, `1,200`, `2.5M`. */
function numberLabel(value: number): string {
  const size = Math.abs(value);
  if (size !== 0 && (size < 1e-4 || size >= 1e15)) {
    return Number(value.toPrecision(7)).toExponential();
  }
  const notation = size < 1e6 ? "standard" : "compact";
  return value.toLocaleString("en", {
    maximumSignificantDigits: 7,
    notation,
    signDisplay: "negative",
  });
}

function markedThresholds(chart: Chart): number[] {
  const positions = hasThreshold(chart) ? [chart.current, chart.recommended] : [];
  return positions
    .filter((position) => position !== null)
    .map((position) => settingAt(chart, position).threshold);
}

/** The first threshold beyond all values. Room for further ones would stay empty. */
function firstUnreached(chart: Chart, values: readonly number[]): number | null {
  const extreme = quantile(values, chart.upper ? 1 : 0);
  const thresholds = hasThreshold(chart) ? chart.thresholds : [];
  return thresholds.find((each) => (chart.upper ? each > extreme : each < extreme)) ?? null;
}

/** The distance from the usual value to the nearest setting, or the usual variation if larger. */
function readableDistance(
  marked: readonly number[],
  values: readonly number[],
  usual: number,
): number {
  const deviations = values.map((value) => Math.abs(value - usual));
  const margins = marked
    .map((threshold) => Math.abs(threshold - usual))
    .filter((margin) => margin > 0);
  const margin = Math.min(quantile(margins, 0), quantile(deviations, 1));
  return Math.max(margin, quantile(deviations, 0.75));
}

function linear(low: number, high: number): ValueAxis {
  const step = roundStep((high - low) / 6, "");
  const first = Math.ceil(low / step);
  const length = Math.floor(high / step) - first + 1;
  return {
    isCompressed: false,
    fraction: (value) => (value - low) / (high - low),
    ticks: Array.from({ length }, (_, i) => (first + i) * step),
  };
}

function compressed(low: number, high: number, usual: number, detail: number): ValueAxis {
  const level = (value: number) => Math.asinh((value - usual) / detail);
  const span = level(high) - level(low);
  const valueAt = (fraction: number) => usual + detail * Math.sinh(level(low) + fraction * span);
  return {
    isCompressed: true,
    fraction: (value) => (level(value) - level(low)) / span,
    ticks: TICK_FRACTIONS.map((at) =>
      roundest(
        Math.max(low, valueAt(at - TICK_TOLERANCE)),
        Math.min(high, valueAt(at + TICK_TOLERANCE)),
      ),
    ),
  };
}

/** A value with few digits in a range. */
function roundest(from: number, to: number): number {
  const fine = 10 ** Math.floor(Math.log10(to - from));
  const multiples = [10 * fine, 5 * fine, fine].map((step) => Math.ceil(from / step) * step);
  return multiples.find((value) => value <= to) ?? from;
}

function finite(values: readonly (number | null)[]): number[] {
  return values.filter((value): value is number => Number.isFinite(value));
}

/** Zero if there are no values. */
function quantile(values: readonly number[], rank: number): number {
  return values.toSorted((a, b) => a - b)[Math.floor(rank * (values.length - 1))] ?? 0;
}
