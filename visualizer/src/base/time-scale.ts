import type { Seconds } from "./time";

export type Span = readonly [from: Seconds, to: Seconds];

/** Round intervals between time labels. */
export const STEPS: readonly Seconds[] = [
  1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 86_400,
];

/** The smallest step that divides a span into at most `max` parts. */
export function stepOf([from, to]: Span, max: number): Seconds {
  const min = (to - from) / Math.max(max, 1);
  return STEPS.find((step) => step >= min) ?? Math.ceil(min / 86_400) * 86_400;
}

/** Label times, at multiples of the step. */
export function ticks(span: Span, max: number): readonly Seconds[] {
  const step = stepOf(span, max);
  const first = Math.ceil(span[0] / step);
  const count = Math.max(Math.floor(span[1] / step) - first + 1, 0);
  return Array.from({ length: count }, (_, i) => (first + i) * step);
}

/** Maps between times and pixels. */
export interface TimeScale {
  readonly span: Span;
  readonly width: number;
  readonly x: (at: Seconds) => number;
  readonly at: (x: number) => Seconds;
}

export function timeScale(span: Span, width: number): TimeScale {
  const [from, to] = span;
  const perSecond = width / Math.max(to - from, 1e-9);
  return {
    span,
    width,
    x: (at) => (at - from) * perSecond,
    at: (x) => from + x / Math.max(perSecond, 1e-9),
  };
}

/**
 * The span of the run so far, padded so that the scale rarely changes.
 *
 * @param end the end of the run, if known
 */
export function runSpan(now: Seconds, end: Seconds | undefined): Span {
  const padded = STEPS.flatMap((step) => (step < 60 ? [] : [step, 1.5 * step])).find(
    (step) => step > now,
  );
  return [0, Math.min(padded ?? now * 1.25, end ?? Infinity)];
}
