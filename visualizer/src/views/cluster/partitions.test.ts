import { expect, it } from "vitest";
import type { Machine } from "../../state/cluster-map";
import { findPartitioned, linkNotes, sidesOf } from "./partitions";

const node = (name: string, misses: string[], more: Partial<Machine> = {}): Machine => ({
  name,
  role: "etcd",
  roleLabel: "etcd",
  shape: "hexagon",
  region: "eu-west",
  status: "running",
  version: "3.4.23",
  clockOffsetSeconds: 0,
  queueSeconds: 0,
  cordoned: false,
  quarantined: false,
  misses,
  ...more,
});

it("finds the minority even if only one side has noticed", () => {
  const nodes = [node("a", ["d"]), node("b", ["d"]), node("c", ["d"]), node("d", [])];

  expect([...findPartitioned(nodes)]).toEqual(["d"]);
});

it("finds no partition if nodes connect through a third or one is down", () => {
  expect(findPartitioned([node("a", ["b"]), node("b", ["a"]), node("c", [])]).size).toBe(0);
  expect(
    findPartitioned([node("a", ["b"]), node("b", [], { status: "down" }), node("c", ["b"])]).size,
  ).toBe(0);
});

it("marks all nodes if no side has a majority", () => {
  const nodes = [node("a", ["b"]), node("b", ["a"])];

  expect([...findPartitioned(nodes)]).toEqual(["a", "b"]);
});

const VOTERS = ["a", "b", "c", "d", "e"];

const voter = (name: string, misses: string[] = []) =>
  node(name, misses, {
    consensus: { role: "follower", term: 2, commitIndex: 9, leader: null, voters: VOTERS },
  });

const cuts = (...pairs: string[]) =>
  pairs.map(([from = "", to = ""]) => ({ from, to, cut: true, delaySeconds: 0, lossRatio: 0 }));

it("shows the sides of cut links before any node has noticed, and counts no learner", () => {
  const members = [...VOTERS, "l"].map((name) => voter(name));
  const links = cuts("ab", "ac", "ad", "eb", "ec", "ed", "lb", "lc", "ld");
  const sides = sidesOf(members, links);

  expect(sides.map(({ title }) => title)).toEqual([
    "Side 1 · 2 of 5 voters: fewer than the 3 needed, so no new write can commit",
    "Side 2 · 3 of 5 voters: a majority, enough to elect a leader and commit writes",
  ]);
  expect(linkNotes(sides, links, undefined)).toEqual([]);
  expect(linkNotes(sides, links, "a")).toEqual(["Cut: a → b, a → c, a → d"]);
});

it("does not count voters that are down", () => {
  const down = ["c", "d", "e"].map((name) => node(name, [], { status: "unreachable" }));

  expect(sidesOf([voter("a"), voter("b"), ...down], undefined)).toMatchObject([
    { hasQuorum: false },
  ]);
});

it("lists a cut that leaves one side", () => {
  const sides = sidesOf(
    VOTERS.map((name) => voter(name)),
    cuts("ab"),
  );

  expect(linkNotes(sides, cuts("ab"), undefined)).toEqual(["Cut: a → b"]);
});
