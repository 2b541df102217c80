import { expect, test } from "vitest";
import { listCauses, type Trial } from "./cause-list";

const CAUSES = "abcdefghij".split("").map((name) => ({
  name,
  description: name === "j" ? "The Disk fills" : "",
  component: "web",
  others: name === "a" ? ["a-worker"] : [],
}));

const names = (filter: string, chosen: string[] = []) =>
  listCauses(CAUSES, [], filter, chosen).map(({ name }) => name);

test("the likeliest causes are listed with those that are chosen", () => {
  expect(names(" ", ["j"]).join("")).toBe("abcdefghj");
});

test("a filter finds descriptions, and faults on other components", () => {
  expect(names("fills disk")).toEqual(["j"]);
  expect(names("Worker")).toEqual(["a-worker"]);
});

test("tried causes come first, with their outcome", () => {
  const trial: Trial = { cause: "c", description: "", result: "matches", summary: "" };
  expect(listCauses(CAUSES, [trial], "", []).slice(0, 2)).toMatchObject([
    { name: "c", trial },
    { name: "a", trial: undefined },
  ]);
});
