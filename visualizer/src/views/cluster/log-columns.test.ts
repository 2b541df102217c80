import { expect, it } from "vitest";
import type { Machine } from "../../state/cluster-map";
import { logColumns } from "./log-columns";

const member = (commitIndex: number, lastIndex: number) =>
  ({ consensus: { commitIndex }, voter: { lastIndex } }) as Machine;

it("keeps the commit point of a member that is far behind", () => {
  expect(logColumns([member(500, 500), member(80, 82)])).toEqual([79, 80, 81, 82, 498, 499, 500]);
});

it("starts at the first entry", () => {
  expect(logColumns([member(0, 2)])).toEqual([1, 2]);
});

it("keeps an old entry that writes the shown key", () => {
  const writer = { ...member(500, 500), voter: { lastIndex: 500, writes: [{ index: 12 }] } };

  expect(logColumns([writer as Machine])).toEqual([12, 497, 498, 499, 500]);
});
