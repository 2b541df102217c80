import { expect, test } from "vitest";
import { GLOSSARY, splitAtTerms } from "./glossary";

const terms = (text: string) => splitAtTerms(text, new Set()).flatMap(({ term }) => term ?? []);

test("marks the first use of each term, and keeps the text", () => {
  const text = "Replicas follow the leader. Roll back the leader's p99.";

  expect(terms(text)).toEqual(["replica", "leader", "rollback", "p99"]);
  expect(
    splitAtTerms(text, new Set())
      .map((piece) => piece.text)
      .join(""),
  ).toBe(text);
});

test("leaves other meanings and parts of names alone", () => {
  expect(terms("Product pages, the terminal, pod-quota, deployment/web, in terms of")).toEqual([]);
});

test("finds every entry by its name", () => {
  for (const { name } of GLOSSARY) {
    expect(terms(`the ${name}.`)).toEqual([name]);
  }
});
