import { expect, it } from "vitest";
import { heatColor } from "./palette";

it("interpolates between stops and clamps at both ends", () => {
  expect(heatColor(0.25, "light")).toBe("rgb(251 211 138)");
  expect(heatColor(0.125, "light")).toBe("rgb(245 226 191)");
  expect(heatColor(7, "dark")).toBe("rgb(255 224 138)");
  expect(heatColor(-1, "dark")).toBe("rgb(35 41 53)");
});
