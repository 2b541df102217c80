import { expect, it } from "vitest";
import { layOut } from "./layout";
import { neighbor } from "./neighbor";

const nodes = layOut(
  ["a", "b", "c", "d"].map((name) => ({ name, role: "store", region: "r" })),
  500,
  300,
).nodes;

it("starts at the first node", () => {
  expect(neighbor(nodes, undefined, "ArrowDown")).toBe("a");
});

it("follows the arrow and stops at the edge", () => {
  const right = neighbor(nodes, "a", "ArrowRight");

  expect(right).toBe("b");
  expect(neighbor(nodes, right, "ArrowLeft")).toBe("a");
  expect(neighbor(nodes, "a", "ArrowLeft")).toBeUndefined();
  expect(neighbor(nodes, "a", "x")).toBeUndefined();
});
