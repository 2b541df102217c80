import { expect, test } from "vitest";
import { groupCauses, likeliestCauses, toggleCause, type Trial } from "./cause-list";

const CAUSES = "abcdefghij".split("").map((name) => ({
  name,
  description: name === "j" ? "The Disk fills" : "",
  component: name < "i" ? "web" : "etcd",
  others: name === "a" ? ["a-worker"] : [],
}));

const names = (filter: string) =>
  groupCauses(CAUSES, [], filter).map(
    ([component, causes]) => `${component}: ${causes.map(({ name }) => name).join("")}`,
  );

test("the catalog is grouped by component", () => {
  expect(names(" ")).toEqual(["web: abcdefgh", "etcd: ij"]);
});

test("a filter finds descriptions, and faults on other components", () => {
  expect(names("fills disk")).toEqual(["etcd: j"]);
  expect(names("etcd")).toEqual(["etcd: ij"]);
  expect(names("Worker")).toEqual(["other components: a-worker"]);
});

test("tried causes come first, with their outcome", () => {
  const trial: Trial = { cause: "c", description: "", result: "matches", summary: "" };
  expect(likeliestCauses(CAUSES, [trial])).toHaveLength(8);
  expect(likeliestCauses(CAUSES, [trial]).slice(0, 2)).toMatchObject([
    { name: "c", trial },
    { name: "a", trial: undefined },
  ]);
});

test("a cause is added or removed, and the others keep their sizes and order", () => {
  expect(toggleCause("", "a")).toBe("a");
  expect(toggleCause("a size=5% + b +", "c")).toBe("a size=5% + b & c");
  expect(toggleCause("a size=5% & b lead=1m + c", "a")).toBe("b lead=1m + c");
  expect(toggleCause("a for=90s + b for=2m", "b")).toBe("a for=90s");
  expect(toggleCause("a + b & c", "b")).toBe("a + c");
  expect(toggleCause("a & b & c", "b")).toBe("a & c");
});
