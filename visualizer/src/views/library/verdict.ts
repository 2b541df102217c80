import type { ApiResponse } from "../../api/client";
import { plural } from "../../base/plural";

type Sweep = Pick<ApiResponse<"/api/sweeps/{sweep}">, "seeds" | "done" | "failed" | "over">;

export const seedCount = (seeds: number) => plural(seeds, "seed");

/** Summarizes a sweep so far. */
export function verdict({ seeds, done, failed, over }: Sweep): string {
  const passed = done - failed;
  const summary =
    failed === 0
      ? `${seedCount(done)} passed`
      : `${seedCount(failed)} failed, ${passed === 0 ? "none" : seedCount(passed)} passed`;
  if (!over) {
    return done === 0
      ? "Running the first seeds…"
      : `${summary}; ${seedCount(seeds - done)} remaining.`;
  }
  return done < seeds
    ? `${summary}; stopped with ${seedCount(seeds - done)} remaining.`
    : `${summary}.`;
}
