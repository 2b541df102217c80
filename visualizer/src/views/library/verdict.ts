import type { Answer } from "../../api/client";
import { plural } from "../../base/plural";

type Sweep = Pick<Answer<"/api/sweeps/{sweep}">, "seeds" | "done" | "failed" | "over">;

/** Seeds, as one says it. */
export const count = (seeds: number) => plural(seeds, "seed");

/** What a sweep says so far. */
export function verdict({ seeds, done, failed, over }: Sweep): string {
  const kept = done - failed;
  const what =
    failed === 0
      ? `${count(done)} passed`
      : `${count(failed)} failed, ${kept === 0 ? "none" : count(kept)} passed`;
  if (!over) {
    return done === 0 ? "Running the first seeds…" : `${what}; ${count(seeds - done)} remaining.`;
  }
  return done < seeds ? `${what}; stopped with ${count(seeds - done)} remaining.` : `${what}.`;
}
