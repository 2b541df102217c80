import { expect, it } from "vitest";
import { groups, shortName } from "./kinds";

const scenario = (name: string, kind: string, teaches: string) => ({
  name,
  kind,
  teaches,
  description: "",
  durationSeconds: 60,
  nodes: 3,
});

const SCENARIOS = [
  scenario("mine/first", "mine", "a slow disk"),
  scenario("clock-desync", "faults", "clocks gain 50 ms a minute"),
  scenario("truth-crisis", "drills", "clocks, a partition and a liar"),
];

it("puts drills first and custom kinds last", () => {
  expect(groups(SCENARIOS, "").map((group) => group.kind)).toEqual(["drills", "faults", "mine"]);
});

it("matches all keywords, ignoring case", () => {
  const found = groups(SCENARIOS, "Partition clock").flatMap((group) => group.scenarios);

  expect(found.map((each) => each.name)).toEqual(["truth-crisis"]);
});

it("omits the directory if the name is unambiguous", () => {
  const siblings = ["split-brain", "drills/split-brain", "drills/slow-disk"].map((name) =>
    scenario(name, "drills", ""),
  );

  expect(siblings.map((each) => shortName(each, siblings))).toEqual([
    "split-brain",
    "drills/split-brain",
    "slow-disk",
  ]);
});
