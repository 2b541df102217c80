import { expect, test } from "vitest";
import type { Schema } from "../../api/client";
import { changes, delay, groupByAlerts, list, perWeek, percentage, verdict } from "./format";

const NONE = { value: 0, low: 0, high: 1 };

const found = (times: number, of: number) => ({
  found: times,
  of,
  recall: NONE,
  p50: null,
  p95: null,
  p99: null,
  flaps: 0,
});

const score = (faults: Schema<"AlertScore">["faults"]): Schema<"AlertScore"> => ({
  faults,
  precision: NONE,
  falseAlarms: 0,
  falseAlarmsPerWeek: NONE,
  alwaysOn: false,
  resetSeconds: null,
});

const report = (faults: Schema<"AlertScore">["faults"], ...rules: Schema<"AlertScore">[]) =>
  ({
    all: score(faults),
    rules: rules.map((each) => ({ score: each })),
  }) as Schema<"TuningReport">;

test("formats values with their confidence intervals", () => {
  expect(percentage({ value: 0.98, low: 0.93, high: 1 })).toEqual(["98 %", "93–100"]);
  expect(percentage({ value: null, low: 0, high: 1 })).toEqual(["–", ""]);
  expect(perWeek({ value: 2.53, low: 0.3, high: 1234.5 })).toEqual(["2.5", "0.3–1,235"]);
  expect(delay(311.3)).toBe("5:11");
  expect(delay(null)).toBe("never");
});

test("the verdict names undetected faults", () => {
  const idle = score({ partition: found(0, 2) });
  const good = score({ partition: found(2, 2) });

  expect(verdict(report({ partition: found(2, 2) }, good))).toBe(
    "Every fault was detected in every run.",
  );
  expect(verdict(report({ partition: found(2, 2), crash: found(0, 2) }, good, idle))).toBe(
    "Never detected: crash. 1 of 2 rules detected no faults.",
  );
  expect(verdict(report({ partition: found(1, 2) }, good))).toContain(
    "Sometimes missed: partition",
  );
  expect(verdict(report({ partition: found(0, 2) }, idle))).toBe("The rules missed every fault.");
});

test("describes a setting by its changes", () => {
  const rule = { expr: "lag > 5", for: "5m" };

  expect(changes(rule, rule)).toEqual([]);
  expect(changes(rule, { expr: "lag > 2", for: "5m" })).toEqual(["expr: lag > 2"]);
  expect(changes(rule, { expr: "lag > 2", for: "0s" })).toEqual(["expr: lag > 2", "for: 0s"]);
});

test("groups runs in which the same rules fire", () => {
  const run = (seed: number, ...alarms: string[]) => ({
    seed,
    fault: null,
    fromSeconds: 30,
    untilSeconds: 60,
    alarms,
  });

  expect(
    groupByAlerts([run(1, "A", "B"), run(2, "A"), run(3, "A", "B")]).map(({ first, times }) => [
      first.seed,
      times,
    ]),
  ).toEqual([
    [1, 2],
    [2, 1],
  ]);
  expect(list(["a", "b", "c"])).toBe("a, b and c");
});

test("the verdict counts undelivered and untested faults separately", () => {
  const row = (outcome: Schema<"MatrixRow">["outcome"], times = 0) => ({
    fault: outcome,
    outcome,
    alerts: [{ rule: "A", outcome: "pages" as const, found: times, of: 2, seconds: 1 }],
  });
  const matrix = [row("pages", 2), row("pages", 1), row("undelivered"), row("not-tested")];

  expect(verdict({ ...report({}), matrix })).toBe(
    "4 faults: 1 paged, 1 paged in some runs, 1 not delivered, 1 not tested.",
  );
  expect(verdict({ ...report({}), matrix: [] })).toMatch(/^Not tested/);
});
