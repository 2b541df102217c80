import { expect, it } from "vitest";
import type { Schema } from "../../api/client";
import { estimate, lines } from "./account-lines";

const some = { mean: 7, low: 1.5, high: 12.4 };
const account: Schema<"Account"> = {
  conflicts: some,
  manualFixes: some,
  lostUpdates: some,
  lostWrites: some,
  dailyCost: { mean: 217, low: 48.2, high: 385.8 },
  totalDebt: { mean: 19_530, low: 4337, high: 34_723 },
  bankruptcy: { mean: "2027-06-19", low: "2027-03-10", high: null },
};

it("formats a mean with its interval", () => {
  expect(estimate(account.totalDebt)).toBe("19,530 [4,337, 34,723]");
  expect(estimate({ mean: 0, low: 0, high: 0 })).toBe("0");
});

it("shows never if the budget is not exhausted", () => {
  const bankruptcy = { mean: null, low: null, high: null };
  const found = lines({
    decision: "",
    principal: "",
    since: "2026-11-01",
    after: "90d",
    seeds: 2,
    without: { ...account, bankruptcy },
    with: account,
    interest: some,
  });
  expect(found.at(-1)).toEqual({
    name: "budget exhausted",
    without: "never",
    with: "2027-06-19 [2027-03-10, never]",
  });
});
