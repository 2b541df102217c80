import type { Machine } from "../../state/cluster-map";

const COLUMNS = 7;

/** How many further columns the box of a write takes, to have room for its value. */
const EXTRA_PER_WRITE = 2;

/**
 * The log indexes to draw: the writes of the shown key, and every member's commit point and last
 * entry; then those before the latter.
 */
export function logColumns(members: readonly Machine[]): number[] {
  const marks = members
    .flatMap(({ voter, consensus }) =>
      voter && consensus ? [voter.lastIndex, consensus.commitIndex] : [],
    )
    .filter((index) => index > 0)
    .sort((a, b) => b - a);
  const writes = writeIndexes(members);
  const room = COLUMNS - EXTRA_PER_WRITE * writes.size;
  const columns = new Set([...marks, ...writes]);
  for (let back = 1; back < COLUMNS; back++) {
    for (const mark of marks) {
      if (columns.size < room && mark > back) {
        columns.add(mark - back);
      }
    }
  }
  return [...columns].sort((a, b) => a - b);
}

/** The indexes at which some member's log writes the shown key. */
export function writeIndexes(members: readonly Machine[]): Set<number> {
  return new Set(members.flatMap(({ voter }) => voter?.writes?.map(({ index }) => index) ?? []));
}
