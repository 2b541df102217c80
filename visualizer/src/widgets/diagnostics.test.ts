import { expect, it } from "vitest";
import { diagnosticsOf, problemsIn } from "./diagnostics";

const problem = { line: 2, column: 11, message: "must be a duration" };

it("marks the invalid value", () => {
  const text = "name: a\nduration: long # I hope\n";

  const [mark] = diagnosticsOf([problem], text);

  expect(text.slice(mark?.from, mark?.to)).toBe("long");
});

it("ignores a line that no longer exists", () => {
  expect(diagnosticsOf([problem], "name: a")).toEqual([]);
});

it("parses the errors of one file", () => {
  expect(problemsIn("rules", ["rules:2:11: must be a duration", "against:1:1: is empty"])).toEqual([
    problem,
  ]);
});
