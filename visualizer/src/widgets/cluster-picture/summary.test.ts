import { expect, it } from "vitest";
import { summary } from "./summary";
import { node } from "./test-node";

const consensus = (role: "leader" | "follower", term: number) => ({
  role,
  term,
  commitIndex: 9,
  leader: null,
});

it("names both leaders of a split cluster, the newer one first", () => {
  const nodes = [
    node("etcd-0", ["etcd-1", "etcd-2"], { consensus: consensus("leader", 2) }),
    node("etcd-1", ["etcd-0"], { consensus: consensus("leader", 3) }),
    node("etcd-2", [], { consensus: consensus("follower", 3), status: "paused" }),
  ];

  expect(summary(nodes)).toBe(
    "3 nodes · leader etcd-1 (term 3), leader etcd-0 (term 2) · 1 paused · 2 partitioned",
  );
});

it("does not count a leader that is down", () => {
  const nodes = [node("etcd-0", [], { consensus: consensus("leader", 2), status: "down" })];

  expect(summary(nodes)).toBe("1 node · no leader · 1 down");
});

it("names the primary, and counts an unreachable server once", () => {
  const nodes = [
    node("db-0", ["db-1"], { replicationRole: "primary" }),
    node("db-1", [], { status: "unreachable" }),
  ];
  expect(summary(nodes)).toBe("2 nodes · primary db-0 · 1 unreachable");
});

it("counts only running nodes as unreachable from peers", () => {
  const nodes = [
    node("a", ["b", "d"]),
    node("b", []),
    node("c", []),
    node("d", [], { status: "down" }),
  ];

  expect(summary(nodes)).toBe("4 nodes · 1 down · 1 unreachable from peers");
});
