import { quantity } from "../base/quantity";
import { STEPS } from "../base/time-scale";

/** A sample of a chart; `value` is null where there is no data. */
export interface Point {
  readonly at: number;
  readonly value: number | null;
}

export type Extent = readonly [low: number, high: number];

/** Where a value lies in an extent, from 0 to 100. */
export function percent(value: number, [low, high]: Extent): number {
  return Math.round((1000 * (value - low)) / (high - low || 1)) / 10;
}

/** Round, evenly spaced ticks that cover zero and all values, lowest first. */
export function valueTicks(values: readonly number[], unit: string): number[] {
  const low = Math.min(0, ...values);
  const highest = Math.max(0, ...values);
  const high = highest === low ? 1 : highest;
  const step = roundStep((high - low) / 2, unit);
  // The tolerance keeps a rounding error from adding a tick.
  const first = Math.floor(low / step + 1e-9);
  const last = Math.ceil(high / step - 1e-9);
  return Array.from({ length: last - first + 1 }, (_, i) => (first + i) * step);
}

const HEADROOM = 1.1;

/** The least that an axis spans, so that noise stays flat and no two labels round to the same text. */
const LEAST_SPANS: Readonly<Record<string, number>> = {
  share: 0.01,
  "per-second": 1,
  "offset-seconds": 0.1,
};

/** The axis of a small chart: it ends just beyond the values, and has two to four round ticks. */
export function compactAxis([min, max]: Extent, unit: string) {
  const least = LEAST_SPANS[unit] ?? 0;
  const size = Math.max(max, -min);
  // Noise on the other side of zero must not shift the axis.
  const reach = (value: number) => (value > size / 50 && size >= least ? HEADROOM * value : 0);
  const low = 0 - reach(-min);
  const high = reach(max) || (low < 0 ? 0 : least || 1);
  const step = roundStep((high - low) / 3, unit);
  const first = Math.ceil(low / step);
  const last = Math.max(Math.floor(high / step + 1e-9), first + 1);
  const ticks = Array.from({ length: last - first + 1 }, (_, i) => (first + i) * step);
  const range: Extent = [low, Math.max(high, last * step)];
  return { range, ticks };
}

/** The smallest round step that is at least `least`. */
export function roundStep(least: number, unit: string): number {
  const power = 10 ** Math.floor(Math.log10(least));
  const steps = [
    ...(unit.endsWith("seconds") && least > 1 ? STEPS : []),
    ...[1, 2, 5].map((factor) => factor * power),
  ];
  const step = steps.find((each) => each >= least * (1 - 1e-9)) ?? 10 * power;
  return unit === "count" ? Math.max(step, 1) : step;
}

/** An SVG path in a 100 by 100 box, with gaps where there is no data. */
export function linePath(points: readonly Point[], x: Extent, y: Extent): string {
  return points
    .map(({ at, value }, i) => {
      if (value === null) {
        return "";
      }
      const place = `${percent(at, x)} ${percent(value, [y[1], y[0]])}`;
      // A sample between two gaps is a dot: a zero-length line with round caps.
      return typeof points[i - 1]?.value === "number" ? `L${place}` : `M${place}h0`;
    })
    .join("");
}

/** An SVG path of the area between each unbroken part of a line and a height in the box. */
export function areaPath(points: readonly Point[], x: Extent, y: Extent, bottom: number): string {
  return unbrokenParts(points)
    .map((part) => `${linePath(part, x, y)}V${bottom}H${percent(part[0].at, x)}Z`)
    .join("");
}

function unbrokenParts(points: readonly Point[]): [Point, ...Point[]][] {
  const parts: [Point, ...Point[]][] = [];
  points.forEach((point, i) => {
    if (point.value === null) {
      return;
    }
    if (typeof points[i - 1]?.value === "number") {
      parts.at(-1)?.push(point);
    } else {
      parts.push([point]);
    }
  });
  return parts;
}

/** The index of the sample closest to a time; -1 if there are none. */
export function nearest(points: readonly Point[], at: number): number {
  const distances = points.map((point) => Math.abs(point.at - at));
  return distances.indexOf(Math.min(...distances));
}

/** A sample's value with its unit. */
export function valueText({ value }: Point, unit: string): string {
  return value === null ? "no data" : quantity(value, unit);
}
