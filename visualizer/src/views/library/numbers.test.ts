import { expect, it } from "vitest";
import { lastSeedError, seedError, speedError } from "./numbers";

it("accepts only integer seeds", () => {
  expect(["42", " 7 ", "-1"].map(seedError)).toEqual([undefined, undefined, undefined]);
  expect(["", "1.5", "x", "99999999999999999999"].map(seedError)).not.toContain(undefined);
});

it("accepts only speeds within the server's limits", () => {
  expect(["0.01", "10", "1e6"].map(speedError)).toEqual([undefined, undefined, undefined]);
  expect(["", "0", "-1", "fast", "1e7"].map(speedError)).not.toContain(undefined);
});

it("limits the number of seeds in a sweep", () => {
  expect(lastSeedError("1", "100000")).toBeUndefined();
  expect(lastSeedError("1", "100001")).toContain("at most");
  expect(lastSeedError("5", "4")).toBe("must be at least 5");
  expect(lastSeedError("1", "")).toContain("integer");
});
