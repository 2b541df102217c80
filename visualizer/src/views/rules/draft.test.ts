import { expect, it } from "vitest";
import { mapFields } from "./draft";

it("sends a time budget only with a system", () => {
  const effort = { exhaustive: true, timeBudget: "2m" };

  expect(mapFields({ ...effort, system: "shop" })).toEqual({ ...effort, system: "shop" });
  expect(mapFields({ ...effort, system: "" })).toEqual({});
});
