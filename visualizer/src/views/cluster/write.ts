import type { Schema } from "../../api/client";
import { duration, type Seconds } from "../../base/time";

export type Write = Schema<"WriteStory">;

type Copy = Write["copies"][number];

/** The phases of the animation: arrival, until the quorum, after it, and a final hold. */
export const ARRIVAL_MILLIS = 600;
const UNTIL_QUORUM_MILLIS = 2500;
const AFTERWARDS_MILLIS = 1500;
const HOLD_MILLIS = 2500;

export const ANIMATION_MILLIS = ARRIVAL_MILLIS + UNTIL_QUORUM_MILLIS + AFTERWARDS_MILLIS;

export const TOTAL_MILLIS = ANIMATION_MILLIS + HOLD_MILLIS;

/** The time of the last acknowledgment or delivery. */
function endOf(write: Write): Seconds {
  const times = write.copies.map(({ arrived, heard }) => heard ?? arrived);
  return Math.max(write.quorum ?? write.begun, ...times);
}

/** Maps elapsed animation time to virtual time. */
export function animationTime(write: Write, elapsedMillis: number): Seconds {
  const end = endOf(write);
  const quorumAt = write.quorum ?? end;
  const millis = Math.max(elapsedMillis - ARRIVAL_MILLIS, 0);
  if (millis <= UNTIL_QUORUM_MILLIS) {
    return write.begun + ((quorumAt - write.begun) * millis) / UNTIL_QUORUM_MILLIS;
  }
  const fraction = Math.min((millis - UNTIL_QUORUM_MILLIS) / AFTERWARDS_MILLIS, 1);
  return quorumAt + (end - quorumAt) * fraction;
}

/** The state of one replication request. */
export type Stage = "copy" | "answer" | "counted" | "late";

export function stageOf(copy: Copy, write: Write, at: Seconds): Stage {
  if (at < copy.arrived) {
    return "copy";
  }
  if (copy.heard === null || at < copy.heard) {
    return "answer";
  }
  return write.quorum === null || copy.heard <= write.quorum ? "counted" : "late";
}

/**
 * The next write to show, preferably of the selected node. Coordinators take turns while the
 * sandbox runs; otherwise the latest write is shown.
 */
export function nextWrite(
  writes: readonly Write[],
  last: Write | undefined,
  selected: string | undefined,
  isRunning: boolean,
): Write | undefined {
  const own = writes.filter(({ coordinator }) => coordinator === selected);
  const candidates = own.length > 0 ? own : writes;
  if (!isRunning) {
    return candidates.toSorted((a, b) => b.begun - a.begun)[0];
  }
  return (
    candidates.find(({ coordinator }) => last !== undefined && coordinator > last.coordinator) ??
    candidates[0]
  );
}

export function describeWrite(write: Write): string {
  const { begun, quorum, copies } = write;
  if (quorum === null) {
    return "no quorum was reached, and the client received an error";
  }
  const names = (subset: readonly Copy[]) => subset.map(({ to }) => to).join(", ");
  const end = endOf(write);
  const counted = copies.filter((copy) => stageOf(copy, write, end) === "counted");
  const late = copies.filter((copy) => stageOf(copy, write, end) === "late");
  const missing = copies.filter(({ heard }) => heard === null);
  return [
    `quorum after ${duration(quorum - begun)}` +
      (counted.length > 0 ? `, acked by ${names(counted)}` : ""),
    ...(late.length > 0
      ? [`${names(late)} acked ${late.length > 1 ? "up to " : ""}${duration(end - quorum)} later`]
      : []),
    ...(missing.length > 0 ? [`no ack yet from ${names(missing)}`] : []),
  ].join("; ");
}
