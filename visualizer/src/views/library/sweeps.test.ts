import { expect, it } from "vitest";
import type { Schema } from "../../api/client";
import { brokenBy, runsOf } from "./failures";
import { verdict } from "./verdict";

const run = (virtualSeconds: number, violations: Schema<"Report">["violations"]) =>
  ({
    virtualSeconds,
    violations,
    expectations: [
      { what: "leaders equal 1", met: false, detail: "was 2", seeds: "every-seed" },
      { what: "elections at-least 9", met: false, detail: "was 3", seeds: "some-seed" },
      { what: "versions equal 1", met: true, detail: "was 1", seeds: "every-seed" },
    ],
  }) as unknown as Schema<"Report">;

it("names the violation that stopped a run, and nothing that could not be judged after it", () => {
  const violation = { at: 61, invariant: "one-leader-per-term", detail: "two in term 3" };

  expect(brokenBy(run(61, [violation]))).toEqual([
    { promise: "one-leader-per-term", detail: "at 1:01.0: two in term 3" },
  ]);
});

it("names what a whole run should have come to for every seed", () => {
  const tolerated = { at: 61, invariant: "causality", detail: "expected" };

  expect(brokenBy(run(120, [tolerated])).map((each) => each.promise)).toEqual(["leaders equal 1"]);
});

it("reads a run a line", () => {
  expect(runsOf('{"seed":1}\n{"seed":2}\n').map((each) => each.seed)).toEqual([1, 2]);
});

it("says how many kept what they promised", () => {
  expect(verdict({ seeds: 3, done: 3, failed: 0, over: true })).toBe("3 seeds passed.");
  expect(verdict({ seeds: 9, done: 3, failed: 1, over: false })).toBe(
    "1 seed failed, 2 seeds passed; 6 seeds remaining.",
  );
  expect(verdict({ seeds: 9, done: 3, failed: 0, over: true })).toContain(
    "stopped with 6 seeds remaining",
  );
});
