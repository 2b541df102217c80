import type { Schema } from "../../api/client";
import type { Span } from "../../base/time-scale";

type Fault = Schema<"ScenarioOutline">["faults"][number];

/** More spans cannot be distinguished. */
const MAX_SPANS = 500;

/** The periods of a fault. Without a duration, it lasts to the end; a random start is the earliest. */
export function spans(fault: Fault, end: number): Span[] {
  const { atSeconds: first, forSeconds, everySeconds, untilSeconds = end } = fault;
  const span = (from: number): Span => [
    from,
    Math.min(forSeconds === undefined ? end : from + forSeconds, end),
  ];
  if (everySeconds === undefined) {
    return [span(first)];
  }
  const count = Math.min(Math.floor((untilSeconds - first) / everySeconds) + 1, MAX_SPANS);
  return Array.from({ length: count }, (_, i) => span(first + i * everySeconds));
}
