import { expect, it } from "vitest";
import { timeScale } from "../../base/time-scale";
import { type Arrow, arrowsOf, familiesOf, lineAt, linesOf, processesOf } from "./lamport";

const arrow = (from: string, to: string, sent: number, arrived?: number): Arrow => ({
  from,
  to,
  kind: "vote",
  family: "raft",
  sent,
  arrived,
});

const scale = timeScale([0, 1], 100);
const rows = new Map([
  ["a-1", 0],
  ["a-2", 50],
]);

it("groups delivered and lost messages by protocol", () => {
  const route = { from: "a-1", to: "a-2", kind: "vote" };
  const arrows = arrowsOf({
    messages: [
      { ...route, channel: "raft-append", sent: 1, arrived: 2 },
      { ...route, channel: "raft-vote", sent: 1, arrived: 2 },
    ],
    lost: [{ ...route, channel: "gossip", at: 3, reason: "partitioned" }],
  });

  expect([...familiesOf(arrows)]).toEqual([
    ["gossip", 1],
    ["raft", 2],
  ]);
  expect(arrows[2]).toMatchObject({ sent: 3, arrived: undefined, reason: "partitioned" });
});

it("sorts processes in natural order", () => {
  const arrows = [arrow("a-10", "a-2", 0, 1), arrow("a-2", "a-1", 0, 1)];

  expect(processesOf(arrows)).toEqual(["a-1", "a-2", "a-10"]);
});

it("ends a lost message partway", () => {
  const [arrived, lost] = linesOf(
    [arrow("a-1", "a-2", 0.1, 0.3), arrow("a-1", "a-2", 0.1)],
    scale,
    rows,
  );

  expect(arrived?.y2).toBe(50);
  expect(lost?.y2).toBeLessThan(50);
});

it("finds a message only near the pointer", () => {
  const lines = linesOf([arrow("a-1", "a-2", 0, 0), arrow("a-1", "a-2", 0.5, 0.5)], scale, rows);

  expect(lineAt(lines, 47, 25)).toBe(lines[1]);
  expect(lineAt(lines, 25, 25)).toBeUndefined();
});
