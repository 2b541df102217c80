import type { ApiResponse } from "../../api/client";
import { plural } from "../../base/plural";

type Sweep = Pick<
  ApiResponse<"/api/sweeps/{sweep}">,
  "seeds" | "done" | "failed" | "undecided" | "over" | "summary"
>;

export const seedCount = (seeds: number) => plural(seeds, "seed");

/** The `some-seed` expectations that no seed met, once all seeds have run. */
export function neverMet({ summary }: Sweep): string[] {
  if (!summary || summary.interrupted) {
    return [];
  }
  return summary.someSeed.filter((each) => !each.met).map((each) => each.what);
}

/** A sweep is shown as passed only if the server has judged it so. */
export function severity({ failed, summary }: Sweep): "alert" | "ok" | "none" {
  if (failed > 0 || summary?.verdict === "failed") {
    return "alert";
  }
  return summary?.verdict === "passed" && summary.checked !== false ? "ok" : "none";
}

/** Summarizes a sweep so far. */
export function verdict(sweep: Sweep): string {
  const { seeds, done, failed, undecided = 0, over } = sweep;
  if (sweep.summary?.checked === false) {
    return `Nothing was checked in ${seedCount(done)}: the scenario expects nothing.`;
  }
  const passed = done - failed - undecided;
  const decided =
    failed === 0
      ? `${seedCount(passed)} passed`
      : `${seedCount(failed)} failed, ${passed === 0 ? "none" : seedCount(passed)} passed`;
  const summary = undecided === 0 ? decided : `${decided}, ${seedCount(undecided)} undecided`;
  if (!over) {
    return done === 0
      ? "Running the first seeds…"
      : `${summary}; ${seedCount(seeds - done)} remaining.`;
  }
  return done < seeds
    ? `${summary}; stopped with ${seedCount(seeds - done)} remaining.`
    : `${summary}.`;
}
