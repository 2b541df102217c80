import type { Schema } from "../api/client";
import type { Seconds } from "../base/time";

/** What the server said of a sandbox's time, and when. */
export interface Reading extends Schema<"Time"> {
  /** In the sandbox, at that time. */
  readonly date: string;
  /** By the browser's clock that only goes forward, in milliseconds. */
  readonly heardAt: number;
  /** The memory limit at which the server paused the sandbox. */
  readonly limit?: string;
  /** Where the run differs from its stored history. */
  readonly divergence?: string;
}

/** Without news for so long the clock waits for some. */
const TRUST_MILLIS = 3000;

/** The virtual time at an instant of the browser's clock, going on from the last reading. */
export function virtualTime(reading: Reading, nowMillis: number): Seconds {
  if (reading.state !== "running") {
    return reading.virtualSeconds;
  }
  const passed = Math.min(Math.max(nowMillis - reading.heardAt, 0), TRUST_MILLIS);
  return reading.virtualSeconds + (passed / 1000) * reading.speed;
}

const SHORTEST_MILLIS = 500;
const LONGEST_MILLIS = 5000;

/**
 * How long to wait before asking again for something that is old after so much virtual time. What
 * stands still is asked for too, now and then: somebody may have touched it.
 */
export function askAgainMillis(reading: Reading, every: Seconds): number {
  const millis = reading.state === "running" ? (every / reading.speed) * 1000 : 0;
  return isMoving(reading)
    ? Math.min(Math.max(millis, SHORTEST_MILLIS), LONGEST_MILLIS)
    : LONGEST_MILLIS;
}

function isMoving(reading: Reading): boolean {
  return reading.state === "running" || reading.state === "rushing";
}
