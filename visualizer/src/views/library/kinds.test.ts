import { expect, it } from "vitest";
import { groups } from "./kinds";

const scenario = (name: string, kind: string, teaches: string) => ({
  name,
  kind,
  title: "",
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

it("finds a scenario by its title", () => {
  const titled = { ...scenario("course/bad-night", "course", ""), title: "One page after another" };

  expect(groups([...SCENARIOS, titled], "another")[0]?.scenarios).toEqual([titled]);
});
