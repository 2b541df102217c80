import { expect, it } from "vitest";
import { mapFields, withAnswer } from "./draft";

it("sends a time budget only with a system", () => {
  const effort = { exhaustive: true, timeBudget: "2m", set: ["cache.ttl=1m"] };

  expect(mapFields({ ...effort, system: "shop" })).toEqual({ ...effort, system: "shop" });
  expect(mapFields({ ...effort, system: "" })).toEqual({});
});

it("keeps one answer for each setting", () => {
  const answers = ["api:db.timeout=3s", "api:db.retries=0"];

  expect(withAnswer(answers, "api:db.timeout", "none")).toEqual([
    "api:db.retries=0",
    "api:db.timeout=none",
  ]);
  expect(withAnswer(answers, "api:db.retries", "")).toEqual(["api:db.timeout=3s"]);
});
