import { expect, it } from "vitest";
import { wrongLastSeed, wrongSeed, wrongSpeed } from "./numbers";

it("takes whole numbers for seeds", () => {
  expect(["42", " 7 ", "-1"].map(wrongSeed)).toEqual([undefined, undefined, undefined]);
  expect(["", "1.5", "x", "99999999999999999999"].map(wrongSeed)).not.toContain(undefined);
});

it("takes speeds that the server takes", () => {
  expect(["0.01", "10", "1e6"].map(wrongSpeed)).toEqual([undefined, undefined, undefined]);
  expect(["", "0", "-1", "fast", "1e7"].map(wrongSpeed)).not.toContain(undefined);
});

it("takes as many seeds as can be swept", () => {
  expect(wrongLastSeed("1", "100000")).toBeUndefined();
  expect(wrongLastSeed("1", "100001")).toContain("at most");
  expect(wrongLastSeed("5", "4")).toBe("must be at least 5");
  expect(wrongLastSeed("1", "")).toContain("integer");
});
