import type { Schema } from "../api/client";
import { quantity, type Unit } from "../base/quantity";
import { duration, type Seconds } from "../base/time";

type Sample = Schema<"EffectSample">;

/** One chart of what a run does to its users. */
export interface Effect {
  readonly title: string;
  /** Its value at the last sample, or its peak, in words. */
  readonly reading: string;
  readonly isBad: boolean;
  /** Who sees it. */
  readonly source: string;
  /** Whether monitoring cannot know it. */
  readonly isHiddenTruth?: boolean;
  readonly unit: Unit;
  readonly values: readonly (number | null)[];
}

/** Smaller errors are those of any healthy clock. */
const WRONG_CLOCK: Seconds = 0.1;

/**
 * The charts that the samples have data for. A clock is charted once one is wrong.
 *
 * @param isWhole whether the samples are of a whole run, whose last moment says little
 */
export function effectsOf(samples: readonly Sample[], isWhole: boolean): Effect[] {
  return [failures(samples, isWhole), clock(samples, isWhole), losses(samples)].flatMap(
    (effect) => effect ?? [],
  );
}

function failures(samples: readonly Sample[], isWhole: boolean): Effect | undefined {
  const values = samples.map(({ failedShare }) => failedShare ?? null);
  const known = values.filter((value) => value !== null);
  const value = isWhole ? Math.max(...known) : (values.at(-1) ?? null);
  if (known.length === 0) {
    return undefined;
  }
  const share = value === null ? "no requests" : quantity(value, "share");
  const isBad = value !== null && value > 0;
  const reading = isWhole && isBad ? `up to ${share}` : share;
  return {
    title: "Failed requests",
    reading,
    isBad,
    source: "As the clients see them",
    unit: "share",
    values,
  };
}

function clock(samples: readonly Sample[], isWhole: boolean): Effect | undefined {
  const clocks = samples.flatMap((sample) => sample.clock ?? []);
  const [worst] = clocks.toSorted((a, b) => Math.abs(b.offsetSeconds) - Math.abs(a.offsetSeconds));
  const shown = isWhole ? worst : clocks.at(-1);
  if (!worst || !shown || Math.abs(worst.offsetSeconds) < WRONG_CLOCK) {
    return undefined;
  }
  const error = Math.abs(shown.offsetSeconds);
  const isBad = error >= WRONG_CLOCK;
  const direction = shown.offsetSeconds > 0 ? "ahead" : "behind";
  return {
    title: isBad ? `Clock of ${shown.node}` : "Clocks",
    reading: isBad ? `${duration(error)} ${direction}` : "correct",
    isBad,
    source: "Compared with the true time",
    unit: "seconds",
    values: samples.map((sample) => (sample.clock ? Math.abs(sample.clock.offsetSeconds) : null)),
  };
}

function losses(samples: readonly Sample[]): Effect | undefined {
  const lost = samples.at(-1)?.lostWrites;
  if (lost === undefined) {
    return undefined;
  }
  return {
    title: "Lost writes",
    reading: lost === 0 ? "none found" : quantity(lost, "count"),
    isBad: lost > 0,
    source: "Known only to Skew's checker, not to monitoring",
    isHiddenTruth: true,
    unit: "count",
    values: samples.map(({ lostWrites }) => lostWrites ?? null),
  };
}
