import type { Schema } from "../api/client";
import type { Seconds } from "../base/time";
import { isMatched } from "./matchers";

type Silence = Schema<"Silence">;

export function silenceStateAt(silence: Silence, at: Seconds): "active" | "pending" | "over" {
  return silence.until <= at ? "over" : silence.from <= at ? "active" : "pending";
}

/** The active silence that matches the labels and ends last. */
export function silenceOf(
  labels: Readonly<Record<string, string>>,
  silences: readonly Silence[],
  at: Seconds,
): Silence | undefined {
  return silences
    .filter(
      (silence) => silenceStateAt(silence, at) === "active" && isMatched(labels, silence.matchers),
    )
    .sort((a, b) => b.until - a.until)[0];
}
