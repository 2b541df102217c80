import { describe, expect, it } from "vitest";
import { type Box, layOut, nodeAt } from "./layout";

const REGIONS = ["eu-west", "eu-central", "us-east"];

const nodes = (count: number) =>
  Array.from({ length: count }, (_, i) => ({
    name: `store-${i}`,
    role: "store",
    region: REGIONS[i % REGIONS.length] ?? "",
  }));

const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

const isInside = (inner: Box, outer: Box) =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.width <= outer.x + outer.width + 0.01 &&
  inner.y + inner.height <= outer.y + outer.height + 0.01;

describe.each([
  [5, 900, 600, "card"],
  [15, 900, 600, "card"],
  [60, 900, 600, "name"],
  [1000, 900, 600, "sign"],
  [5, 360, 400, "card"],
  [15, 360, 400, "name"],
])("%i nodes on %i by %i", (count, width, height, detail) => {
  const layout = layOut(nodes(count), width, height);
  const boxes = [...layout.nodes.values()];

  it(`shows each as a ${detail}`, () => {
    expect(layout.detail).toBe(detail);
    expect(boxes).toHaveLength(count);
  });

  it("places every node inside its region without overlap", () => {
    for (const node of nodes(count)) {
      const box = layout.nodes.get(node.name);
      const region = layout.regions.get(node.region);
      expect(box && region && isInside(box, region)).toBe(true);
    }
    expect(boxes.some((a, i) => boxes.slice(i + 1).some((b) => overlap(a, b)))).toBe(false);
  });
});

it("finds the node under a pointer", () => {
  const layout = layOut(nodes(5), 900, 600);
  const box = layout.nodes.get("store-3");

  expect(box && nodeAt(layout, box.x + 4, box.y + 4)).toBe("store-3");
  expect(nodeAt(layout, 0, 0)).toBeUndefined();
});
