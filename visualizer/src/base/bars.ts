import type { Seconds } from "./time";
import type { TimeScale } from "./time-scale";

/** Event counts per time bin, from the start of a run. */
export interface Counts {
  readonly binSeconds: Seconds;
  readonly values: readonly number[];
}

export function sum(binSeconds: Seconds, ...rows: readonly (readonly number[])[]): Counts {
  const length = Math.max(...rows.map((row) => row.length));
  return {
    binSeconds,
    values: Array.from({ length }, (_, i) => rows.reduce((all, row) => all + (row[i] ?? 0), 0)),
  };
}

/**
 * An SVG path of bars at least a pixel wide. Square-root heights keep small counts visible.
 *
 * @param height the height of `max` in pixels
 */
export function barsPath(counts: Counts, scale: TimeScale, height: number, max: number): string {
  const { binSeconds, values } = counts;
  const heights = new Map<number, number>();
  const first = Math.max(Math.floor(scale.span[0] / binSeconds), 0);
  const last = Math.min(Math.ceil(scale.span[1] / binSeconds), values.length);
  const width = Math.max(scale.x(binSeconds) - scale.x(0), 1);
  for (let i = first; i < last; i++) {
    const count = values[i] ?? 0;
    if (count > 0) {
      const x = Math.round(scale.x(i * binSeconds) * (width > 1 ? 10 : 1)) / (width > 1 ? 10 : 1);
      heights.set(x, Math.max(heights.get(x) ?? 0, count));
    }
  }
  const round = (value: number) => Math.round(value * 10) / 10;
  return [...heights]
    .map(([x, count]) => {
      const top = round(height * Math.sqrt(count / Math.max(max, 1)));
      return `M${x} ${height}v${-top}h${round(width)}v${top}z`;
    })
    .join("");
}
