import { expect, it } from "vitest";
import { ticks, timeScale, runSpan } from "./time-scale";

it("places ticks at round times", () => {
  expect(ticks([50, 400], 5)).toEqual([120, 240, 360]);
  expect(ticks([0.2, 0.9], 5)).toEqual([]);
  expect(ticks([0, 4 * 3600], 5)).toEqual([0, 3600, 7200, 10_800, 14_400]);
});

it("maps times to pixels and back", () => {
  const scale = timeScale([60, 120], 300);
  expect(scale.x(90)).toBe(150);
  expect(scale.at(150)).toBe(90);
});

it("pads the span after the current time, but not past the end", () => {
  expect(runSpan(0, undefined)).toEqual([0, 60]);
  expect(runSpan(420, undefined)).toEqual([0, 450]);
  expect(runSpan(420, 430)).toEqual([0, 430]);
  expect(runSpan(5000, 86_400)).toEqual([0, 5400]);
});
