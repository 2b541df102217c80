import { expect, test } from "vitest";
import type { Schema } from "../../api/client";
import { marksOf } from "./pareto-front";

const setting = (hold: string, unnoticedSeconds: number, falsePositives: number) => ({
  expr: "lag > 5",
  for: hold,
  unnoticedSeconds,
  falseAlarmsPerWeek: { value: falsePositives, low: 0, high: null },
});

test("marks the current, suggested and Pareto-optimal settings", () => {
  const rule = {
    tried: [setting("5m", 300, 0), setting("0s", 10, 40), setting("1m", 70, 0)],
    front: [setting("0s", 10, 40), setting("1m", 70, 0)],
    advice: { expr: "lag > 5", for: "1m" },
  } as Schema<"JudgedRule">;

  expect(marksOf(rule).map((mark) => [mark.for, mark.kind, mark.isBest])).toEqual([
    ["0s", "other", true],
    ["1m", "better", true],
    ["5m", "now", false],
  ]);
});
