import { expect, it } from "vitest";
import { intensity, heatRows } from "./skew";

it("shades an offset by the highest threshold exceeded", () => {
  expect([0, 0.1, -0.15, 0.3, -300].map(intensity)).toEqual([0, 0, 1 / 3, 2 / 3, 1]);
});

it("names nodes without ports, in natural order", () => {
  const series = ["db-10:9100", "db-2:9100"].map((instance) => ({
    labels: { instance },
    values: [0],
  }));
  expect(heatRows({ at: [0], series }).map((row) => row.name)).toEqual(["db-2", "db-10"]);
});
