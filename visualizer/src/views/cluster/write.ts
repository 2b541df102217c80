import type { Schema } from "../../api/client";
import { duration, type Seconds } from "../../base/time";

export type Write = Schema<"WriteStory">;

type Copy = Write["copies"][number];

/** What takes milliseconds is shown in seconds: its arrival, until it is safe, and what comes after. */
export const ARRIVAL_MILLIS = 600;
const UNTIL_QUORUM_MILLIS = 2500;
const AFTERWARDS_MILLIS = 1500;
const HOLD_MILLIS = 2500;

/** How long something moves. */
export const MOVING_MILLIS = ARRIVAL_MILLIS + UNTIL_QUORUM_MILLIS + AFTERWARDS_MILLIS;

/** How long a write is shown in all. */
export const SHOWN_MILLIS = MOVING_MILLIS + HOLD_MILLIS;

/** When the last answer came, or else the last copy. */
function endOf(write: Write): Seconds {
  const instants = write.copies.map(({ arrived, heard }) => heard ?? arrived);
  return Math.max(write.quorum ?? write.begun, ...instants);
}

/** The virtual instant that is drawn so long after a write began to be shown. */
export function shownInstant(write: Write, elapsedMillis: number): Seconds {
  const end = endOf(write);
  const safe = write.quorum ?? end;
  const millis = Math.max(elapsedMillis - ARRIVAL_MILLIS, 0);
  if (millis <= UNTIL_QUORUM_MILLIS) {
    return write.begun + ((safe - write.begun) * millis) / UNTIL_QUORUM_MILLIS;
  }
  const share = Math.min((millis - UNTIL_QUORUM_MILLIS) / AFTERWARDS_MILLIS, 1);
  return safe + (end - safe) * share;
}

/** Where a copy is at an instant, or what its replica has done for the write. */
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
 * The write to show next: of the chosen node if it has one. While time passes each coordinator has its
 * turn; in a cluster that stands still the last write is what matters.
 */
export function nextWrite(
  writes: readonly Write[],
  last: Write | undefined,
  chosen: string | undefined,
  isRunning: boolean,
): Write | undefined {
  const own = writes.filter(({ coordinator }) => coordinator === chosen);
  const candidates = own.length > 0 ? own : writes;
  if (!isRunning) {
    return candidates.toSorted((a, b) => b.begun - a.begun)[0];
  }
  return (
    candidates.find(({ coordinator }) => last !== undefined && coordinator > last.coordinator) ??
    candidates[0]
  );
}

/** What became of a write, in a sentence. */
export function tellWrite(write: Write): string {
  const { begun, quorum, copies } = write;
  if (quorum === null) {
    return "no quorum was reached, and the client received an error";
  }
  const names = (chosen: readonly Copy[]) => chosen.map(({ to }) => to).join(", ");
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
