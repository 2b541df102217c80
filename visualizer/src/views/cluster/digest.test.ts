import { expect, it } from "vitest";
import type { LogEvent } from "../../api/event-stream";
import { groupEvents, messagePattern } from "../../state/event-groups";
import { digest } from "./digest";

const log = (at: number, message: string): LogEvent => ({
  type: "log",
  id: String(at),
  at,
  timestamp: "",
  node: "store-0",
  level: "info",
  component: "",
  kind: "",
  message,
  fields: {},
});

it("merges matching lines from several nodes, newest first", () => {
  const eventGroups = [
    { event: log(1, "clash"), count: 5, until: 20 },
    { event: log(13, "elected"), count: 1, until: 13 },
    { event: log(25, "clash"), count: 2, until: 26 },
    { event: log(60, "clash"), count: 1, until: 60 },
  ];

  expect(
    digest(eventGroups, 10).map(({ event, count }) => [event.at, messagePattern(event), count]),
  ).toEqual([
    [60, "clash", 1],
    [13, "elected", 1],
    [1, "clash", 7],
  ]);
});

it("lists each of the latest votes by itself", () => {
  const votes = Array.from({ length: 10 }, (_, i) => ({
    ...log(i, `cast vote for etcd-2 at term ${Math.floor(i / 2)}`),
    node: `etcd-${i % 2}`,
    kind: "vote-decided",
    fields: { granted: true },
  }));

  const lines = digest(groupEvents([], votes), 20);

  expect(lines.map(({ event }) => event.at)).toEqual([9, 8, 7, 6, 5, 4, 3, 2]);
  expect(lines.every(({ count }) => count === 1)).toBe(true);
});
