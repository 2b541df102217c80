import { expect, it } from "vitest";
import type { Schema } from "../../api/client";
import { failuresOf, runsOf } from "./failures";
import { neverMet, severity, verdict } from "./verdict";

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

it("reports only the violation that stopped a run", () => {
  const violation = { at: 61, invariant: "one-leader-per-term", detail: "two in term 3" };

  expect(failuresOf(run(61, [violation]))).toEqual([
    { property: "one-leader-per-term", detail: "at 1:01.0: two in term 3" },
  ]);
});

it("reports unmet every-seed expectations of a complete run", () => {
  const tolerated = { at: 61, invariant: "causality", detail: "expected" };

  expect(failuresOf(run(120, [tolerated])).map((each) => each.property)).toEqual([
    "leaders equal 1",
  ]);
});

it("parses one run per line", () => {
  expect(runsOf('{"seed":1}\n{"seed":2}\n').map((each) => each.seed)).toEqual([1, 2]);
});

it("fails a sweep for an expectation that no seed met, but only if all seeds ran", () => {
  const sweep = { seeds: 3, done: 3, failed: 0, over: true };
  const someSeed = [{ what: "a split brain", met: false, metIn: 0 }];
  const counts = { runs: 3, passed: 3, failed: 0, firstFailingSeed: null, criteria: {}, someSeed };
  const whole = {
    ...sweep,
    summary: { ...counts, interrupted: false, verdict: "failed" as const },
  };
  const stopped = { ...sweep, seeds: 9, summary: { ...counts, interrupted: true, verdict: null } };

  expect([severity(whole), neverMet(whole)]).toEqual(["alert", ["a split brain"]]);
  expect([severity(stopped), neverMet(stopped)]).toEqual(["none", []]);
  expect([severity(sweep), neverMet(sweep)]).toEqual(["none", []]);
});

it("counts passed, failed and remaining seeds", () => {
  expect(verdict({ seeds: 3, done: 3, failed: 0, over: true })).toBe("3 seeds passed.");
  expect(verdict({ seeds: 9, done: 3, failed: 1, over: false })).toBe(
    "1 seed failed, 2 seeds passed; 6 seeds remaining.",
  );
  expect(verdict({ seeds: 9, done: 3, failed: 0, over: true })).toContain(
    "stopped with 6 seeds remaining",
  );
});

it("does not count undecided runs as passed", () => {
  expect(verdict({ seeds: 3, done: 3, failed: 0, undecided: 2, over: true })).toBe(
    "1 seed passed, 2 seeds undecided.",
  );
});
