import { expect, it } from "vitest";
import { formatCounts } from "./name-counts";

it("lists each name once, in order of first occurrence", () => {
  expect(formatCounts(["Skew", "Fork", "Skew", "Skew"])).toBe("Skew ×3, Fork");
  expect(formatCounts([])).toBe("");
});
