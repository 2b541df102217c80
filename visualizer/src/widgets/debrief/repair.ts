import type { Schema } from "../../api/client";
import { duration, stopwatch } from "../../base/time";

export type Fault = Schema<"Score">["faults"][number];

export interface Repair {
  readonly state: "repaired" | "ended" | "open";
  readonly words: string;
}

/** What became of one fault, and when. */
export function repairOf(fault: Fault, isOver: boolean): Repair {
  const { began = 0, resolved, resolution } = fault;
  if (typeof resolved !== "number") {
    return { state: "open", words: isOver ? "Not resolved" : "Not resolved yet" };
  }
  const lasted = duration(Math.floor(resolved) - Math.floor(began));
  const when = `at ${stopwatch(resolved, 0)} (lasted ${lasted})`;
  // A fault that heals by itself earns no medal for its resolution.
  return resolution?.medal === "none"
    ? { state: "ended", words: `Ended ${when}` }
    : { state: "repaired", words: `Repaired ${when}` };
}
