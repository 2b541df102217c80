import { expect, it } from "vitest";
import type { Schema } from "../../api/client";
import {
  changesOf,
  failuresOf,
  findingOf,
  findingsOf,
  plannedFaults,
  ruleText,
} from "./map-findings";

type Failure = Schema<"MapFailure">;

function failure(name: string, level: Failure["harm"]["level"], rest: Partial<Failure>): Failure {
  const common = { name, component: "a", findings: [], alike: [] };
  return { ...common, harm: { level, share: 0, text: "" }, ...rest } as Failure;
}

const map = {
  failures: [
    failure("outage-a", "lasting", { findings: ["many-pages"] }),
    failure("slow-a", "lasting", { findings: ["gap"], alike: ["slow-b"] }),
    failure("crash-b", "none", { component: "b", findings: ["page-without-harm"] }),
    failure("pause-b", "brief", { component: "b" }),
  ],
  skipped: [{ name: "slow-b", component: "b", reason: "equivalent" as const, instead: "slow-a" }],
};

const names = (failures: readonly Failure[]) => failures.map(({ name }) => name);

it("leads with the gaps, and leaves out empty findings", () => {
  expect(map.failures.map(findingOf)).toEqual(["paged", "gap", "page-without-harm", "no-gap"]);
  expect(findingsOf(map).map(({ failures }) => names(failures))).toEqual([
    ["slow-a"],
    ["crash-b"],
    ["outage-a"],
  ]);
});

it("lists each gap once, below the change that closes it", () => {
  const actions = [
    { kind: "answer", faults: ["pause-b"] },
    { kind: "add-rule", faults: ["slow-a", "slow-b"] },
  ] as Schema<"MapAction">[];

  const listed = [...changesOf({ ...map, actions }), ...findingsOf({ ...map, actions })];

  expect(listed.map(({ failures }) => names(failures))).toEqual([
    ["slow-a"],
    ["crash-b"],
    ["outage-a"],
  ]);
  expect(changesOf({ ...map, actions })).toHaveLength(1);
});

it("lists a component's failures with those that stand for its own, the worst first", () => {
  expect(names(failuresOf(map, "a"))).toEqual(["slow-a", "outage-a"]);
  expect(names(failuresOf(map, "b"))).toEqual(["slow-a", "crash-b", "pause-b"]);
});

it("lists untested faults first, and none for a stored map without the list", () => {
  const faults = [
    { name: "slow-a", component: "a", outcome: "gap" },
    { name: "job-b", component: "b", outcome: "not-tested" },
  ] as Schema<"MapFault">[];

  expect(plannedFaults({ faults }).map(({ name }) => name)).toEqual(["job-b", "slow-a"]);
  expect(plannedFaults({ faults }, "a").map(({ name }) => name)).toEqual(["slow-a"]);
  expect(plannedFaults({})).toEqual([]);
});

it("writes a suggested rule as YAML", () => {
  expect(ruleText({ alert: "Slow", expr: "a\n> 1", for: "2m", missingMetric: null })).toBe(
    "- alert: Slow\n  expr: |\n    a\n    > 1\n  for: 2m",
  );
});
