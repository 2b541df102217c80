import { expect, it } from "vitest";
import { parseMatchers } from "./matchers";
import { silenceOf, silenceStateAt } from "./silences";

const silence = (matchers: string, from: number, until: number) => ({
  id: `${matchers} ${from}`,
  matchers: parseMatchers(matchers),
  from,
  until,
  createdBy: "ada",
  comment: "",
});

it("is active from its start, inclusive, to its end, exclusive", () => {
  const one = silence("severity=warn", 10, 20);

  expect([9, 10, 19, 20].map((at) => silenceStateAt(one, at))).toEqual([
    "pending",
    "active",
    "active",
    "over",
  ]);
});

it("finds the matching silence that ends last", () => {
  const silences = [
    silence("severity=warn", 0, 50),
    silence('alertname=~"Sk.*"', 0, 90),
    silence("severity=page", 0, 200),
    silence("severity=warn", 60, 300),
  ];
  const labels = { alertname: "Skew", severity: "warn" };

  expect(silenceOf(labels, silences, 10)?.until).toBe(90);
  expect(silenceOf(labels, silences, 95)?.until).toBe(300);
  expect(silenceOf(labels, silences, 400)).toBeUndefined();
});
