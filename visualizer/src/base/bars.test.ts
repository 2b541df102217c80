import { expect, it } from "vitest";
import { barsPath, sum } from "./bars";
import { timeScale } from "./time-scale";

it("draws only bars in the span, one per pixel", () => {
  const counts = sum(1, [0, 4, 0, 1], [0, 0, 0, 0, 4]);

  expect(barsPath(counts, timeScale([0, 10], 100), 20, 4)).toBe(
    "M10 20v-20h10v20zM30 20v-10h10v10zM40 20v-20h10v20z",
  );
  expect(barsPath(counts, timeScale([3, 4], 10), 20, 4)).toBe("M0 20v-10h10v10z");
  expect(barsPath(counts, timeScale([0, 100], 10), 20, 4)).toBe("M0 20v-20h1v20z");
});
