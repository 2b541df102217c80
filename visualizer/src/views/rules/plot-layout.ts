import { date } from "../../base/time";
import { ticks } from "../../base/time-scale";
import { type Chart, hasThreshold } from "./threshold-setting";
import { type ValueAxis, valueAxis, valueLabel } from "./value-axis";

/** The heights in pixels, from the top. Incidents are marked above the values, and pages below. */
export const ROWS = {
  later: 11,
  incidents: 26,
  top: 30,
  high: 40,
  low: 196,
  bottom: 204,
  pages: 208,
  times: 232,
  end: 238,
};

const CHARACTER_WIDTH = 7;
const TIME_LABEL_WIDTH = 70;
const SECONDS_PER_DAY = 86_400;

/** The geometry of a chart, which does not depend on the chosen setting. */
export interface PlotLayout {
  readonly axis: ValueAxis;
  readonly left: number;
  readonly right: number;
  readonly width: number;
  readonly x: (millis: number) => number;
  readonly bucketX: (bucket: number) => number;
  readonly y: (value: number) => number;
  readonly times: readonly { x: number; label: string }[];
}

export function plotLayout(chart: Chart, width: number): PlotLayout {
  const axis = valueAxis(chart);
  const left = labelWidth(chart, axis.ticks) + 8;
  const handleWidth = hasThreshold(chart) ? labelWidth(chart, chart.thresholds) + 24 : 20;
  const right = Math.max(width - handleWidth, left + 1);
  const spanMillis = Math.max(chart.high.length * chart.bucketMillis, 1);
  const x = (millis: number) => {
    const fraction = (millis - chart.fromMillis) / spanMillis;
    return left + withinAxis(fraction) * (right - left);
  };
  const span = [chart.fromMillis / 1000, (chart.fromMillis + spanMillis) / 1000] as const;
  return {
    axis,
    left,
    right,
    width,
    x,
    bucketX: (bucket) => x(chart.fromMillis + bucket * chart.bucketMillis),
    y: (value) => ROWS.low - withinAxis(axis.fraction(value)) * (ROWS.low - ROWS.high),
    times: ticks(span, (right - left) / TIME_LABEL_WIDTH).map((at) => ({
      x: x(1000 * at),
      label: timeLabel(at),
    })),
  };
}

function withinAxis(fraction: number): number {
  return Math.min(Math.max(fraction, 0), 1);
}

function labelWidth({ unit }: Chart, values: readonly number[]): number {
  return CHARACTER_WIDTH * Math.max(2, ...values.map((value) => valueLabel(value, unit).length));
}

function timeLabel(seconds: number): string {
  const time = new Date(1000 * seconds);
  return seconds % SECONDS_PER_DAY === 0
    ? time.toLocaleDateString("en", { month: "short", day: "numeric", timeZone: "UTC" })
    : time.toISOString().slice(11, 16);
}

/** Formats a time in UTC: `2026-11-01 09:02`. */
export function minute(time: number | string): string {
  return date(new Date(time).toISOString()).slice(0, 16);
}

/** SVG paths of each bucket's range, and of the extreme that the rule compares. Gaps stay empty. */
export function seriesPaths(chart: Chart, layout: PlotLayout): { band: string; line: string } {
  let band = "";
  let line = "";
  let isAfterGap = true;
  for (const [bucket, high] of chart.high.entries()) {
    const low = chart.low[bucket];
    if (typeof high !== "number" || typeof low !== "number") {
      isAfterGap = true;
      continue;
    }
    const from = layout.bucketX(bucket).toFixed(1);
    const to = layout.bucketX(bucket + 1).toFixed(1);
    const top = layout.y(high).toFixed(1);
    const bottom = layout.y(low).toFixed(1);
    const edge = chart.upper ? top : bottom;
    band += `M${from} ${top}H${to}V${bottom}H${from}z`;
    line += isAfterGap ? `M${from} ${edge}H${to}` : `V${edge}H${to}`;
    isAfterGap = false;
  }
  return { band, line };
}
