import { expect, it } from "vitest";
import { findPartitioned, linkNotes, sidesOf } from "./partitions";
import { node } from "./test-node";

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

const voter = (name: string, voters = VOTERS, commitIndex = 9) =>
  node(name, [], {
    consensus: { role: "follower", term: 2, commitIndex, leader: null, voters },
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

it("needs a voter with direct links to a majority", () => {
  const members = [...VOTERS, "l"].map((name) => voter(name));
  const intoPairs = ["ac", "ad", "bc", "bd", "be", "ce", "de"];

  expect(sidesOf(members, cuts(...intoPairs))).toMatchObject([{ hasQuorum: true }]);
  expect(sidesOf(members, cuts(...intoPairs, "ae"))).toMatchObject([
    {
      hasQuorum: false,
      title: "5 of 5 voters: none reaches a majority directly, so no new write can commit",
    },
  ]);
});

it("takes the voters from the member that has committed most", () => {
  const [side] = sidesOf([voter("a"), voter("b", ["a", "b", "c"], 10)], []);

  expect(side?.title).toContain("2 of 3 voters: a majority");
});

it("calls the side without a quorum partitioned, even if learners make it larger", () => {
  const members = ["a", "l", "m"].map((name) => voter(name, ["a"]));

  expect([...findPartitioned(members, cuts("al", "am"))]).toEqual(["l", "m"]);
});

it("neither counts a quarantined voter nor gives it a side", () => {
  const members = [
    { ...voter("a"), misses: ["c"] },
    { ...voter("b"), misses: ["c"] },
    { ...voter("c"), quarantined: true },
  ];

  expect(sidesOf(members, undefined)).toMatchObject([{ hasQuorum: false }]);
});

it("lists the nodes that are down after the sides", () => {
  const members = [
    node("a", [], { status: "down" }),
    node("b", ["c", "d"]),
    node("c", []),
    node("d", []),
  ];

  expect(sidesOf(members, undefined).map(({ title }) => title)).toEqual([
    "Side 1 · 2 of 4 nodes",
    "Side 2 · 1 of 4 nodes",
    "Not answering",
  ]);
  expect([...findPartitioned(members)]).toEqual(["c", "d", "b"]);
});

it("does not connect nodes through another role", () => {
  const nodes = [node("a", ["b"]), node("b", []), node("c", [], { role: "client" })];

  expect([...findPartitioned(nodes)]).toEqual(["a", "b"]);
});

it("prefers the true links to reports, except above 100 nodes", () => {
  const nodes = Array.from({ length: 101 }, (_, i) => node(`n${i}`, ["n0"]));

  expect([...findPartitioned(nodes.slice(0, 100), [])]).toEqual([]);
  expect([...findPartitioned(nodes, [])]).toEqual(["n0"]);
});

it("describes the impaired links of a role, and names at most four of a kind", () => {
  const impaired = (delaySeconds: number, lossRatio: number, ...pairs: string[]) =>
    cuts(...pairs).map((link) => ({ ...link, cut: false, delaySeconds, lossRatio }));
  const links = [
    ...impaired(0.2, 0.125, "ab", "ac", "ad", "ae", "ba"),
    ...impaired(0, 0, "xa", "xy"),
  ];
  const sides = sidesOf(
    VOTERS.map((name) => voter(name)),
    links,
  );

  expect(linkNotes(sides, links, undefined)).toEqual([
    "200ms delay, 12.5 % loss: a → b, a → c, a → d, a → e and 1 more",
    "Impaired: x → a",
  ]);
});

it("lists the nodes' reports if the links are unknown", () => {
  const sides = sidesOf([node("a", ["a", "b"]), node("b", []), node("c", [])], undefined);

  expect(linkNotes(sides, undefined, undefined)).toEqual(["Reported unreachable: a → b"]);
});
