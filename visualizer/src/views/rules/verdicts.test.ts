import { expect, test } from "vitest";
import type { Schema } from "../../api/client";
import { byVerdict } from "./verdicts";

test("lists the rules that need a change first, and omits those of older reports", () => {
  const rules = [
    { name: "Good", verdict: "detects" },
    { name: "Unknown", verdict: "not-tested" },
    { name: "Old" },
    { name: "Broken", verdict: "cannot-fire" },
  ] as Schema<"JudgedRule">[];

  expect(byVerdict(rules).map(({ name }) => name)).toEqual(["Broken", "Good", "Unknown"]);
});
