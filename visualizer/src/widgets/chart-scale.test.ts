import { expect, it } from "vitest";
import { areaPath, compactAxis, linePath, nearest, valueText, valueTicks } from "./chart-scale";

const points = (...values: (number | null)[]) => values.map((value, i) => ({ at: 10 * i, value }));

it("covers zero and every value with round ticks", () => {
  expect(valueTicks([3, 87], "count")).toEqual([0, 50, 100]);
  expect(valueTicks([0.002, 0.01], "share")).toEqual([0, 0.005, 0.01]);
  expect(valueTicks([-0.3, 0.1], "offset-seconds")).toEqual([-0.4, -0.2, 0, 0.2]);
});

it("uses whole minutes for long durations and integers for counts", () => {
  expect(valueTicks([230], "seconds")).toEqual([0, 120, 240]);
  expect(valueTicks([1], "count")).toEqual([0, 1]);
});

it.each([
  [3, 5, "count", [0, 2, 4]],
  [0, 1, "count", [0, 1]],
  [0, 0.3, "count", [0, 1]],
  [0, 0, "count", [0, 1]],
  [98, 101, "per-second", [0, 50, 100]],
  [0, 0, "share", [0, 0.005, 0.01]],
  [-2e-5, 4e-5, "offset-seconds", [0, 0.05, 0.1]],
  [-2e-5, 300, "offset-seconds", [0, 120, 240]],
  [-30, 2e-5, "offset-seconds", [-30, -15, 0]],
])("gives a small chart from %d to %d (%s) about three ticks", (min, max, unit, expected) => {
  const { range, ticks } = compactAxis([min, max], unit);

  expect(ticks).toEqual(expected);
  expect(range[1]).toBeGreaterThanOrEqual(Math.floor(max));
  expect(range[0]).toBeLessThanOrEqual(Math.ceil(min));
});

it("has an axis for a flat or empty series", () => {
  expect(valueTicks([0, 0], "share")).toEqual([0, 0.5, 1]);
  expect(valueTicks([], "count")).toEqual([0, 1]);
});

it("ends a percentage axis at 100 % despite rounding errors", () => {
  expect(valueTicks([1 + Number.EPSILON], "share")).toEqual([0, 0.5, 1]);
});

it("places samples by time and signed value", () => {
  expect(linePath(points(-2, 0, 2), [0, 40], [-2, 2])).toBe("M0 100h0L25 50L50 0");
});

it("leaves gaps where there is no data", () => {
  expect(linePath(points(1, null, 1), [0, 20], [0, 1])).toBe("M0 0h0M100 0h0");
  expect(valueText({ at: 0, value: null }, "share")).toBe("no data");
});

it("closes the area below each unbroken part of a line", () => {
  expect(areaPath(points(null, 1, 0, null, 1), [0, 40], [0, 1], 104)).toBe(
    "M25 0h0L50 100V104H25ZM100 0h0V104H100Z",
  );
});

it("finds the sample closest to the pointer", () => {
  expect([-5, 14, 16, 99].map((at) => nearest(points(1, 2, 3), at))).toEqual([0, 1, 2, 2]);
  expect(nearest([], 0)).toBe(-1);
});
