import type { Machine } from "../../state/cluster-map";

const COLUMNS = 7;

/** The log indexes to draw: every member's commit point and last entry, then those before them. */
export function logColumns(members: readonly Machine[]): number[] {
  const marks = members
    .flatMap(({ voter, consensus }) =>
      voter && consensus ? [voter.lastIndex, consensus.commitIndex] : [],
    )
    .filter((index) => index > 0)
    .sort((a, b) => b - a);
  const columns = new Set(marks);
  for (let back = 1; back < COLUMNS; back++) {
    for (const mark of marks) {
      if (columns.size < COLUMNS && mark > back) {
        columns.add(mark - back);
      }
    }
  }
  return [...columns].sort((a, b) => a - b);
}
