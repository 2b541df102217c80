import type { Schema } from "../../api/client";
import { stopwatch } from "../../base/time";
import { aliasOf, type WriteAlias } from "../../widgets/write-diagram/address";

type Run = Schema<"Report">;

/** An invariant or expectation that a run failed. */
export interface Failure {
  readonly property: string;
  readonly detail: string;
}

/** The violation that stopped a run, or else its unmet expectations. */
export function failuresOf(run: Run): Failure[] {
  const last = run.violations.at(-1);
  if (last?.at === run.virtualSeconds) {
    const [detail = ""] = last.detail.split("\n"); // evidence follows
    return [{ property: last.invariant, detail: `at ${stopwatch(last.at)}: ${detail}` }];
  }
  return run.expectations
    .filter((each) => !each.met && each.seeds === "every-seed")
    .map(({ what, detail }) => ({ property: what, detail }));
}

/** The kinds of write that the violations of a run are about. */
export function writesOf(run: Run): WriteAlias[] {
  return [...new Set(run.violations.flatMap(({ invariant }) => aliasOf(invariant) ?? []))];
}

/** Parses runs from JSON Lines. */
export function runsOf(lines: string): Run[] {
  return lines
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as Run);
}
