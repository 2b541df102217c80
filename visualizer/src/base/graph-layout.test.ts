import { expect, it } from "vitest";
import { layOutGraph } from "./graph-layout";

function layOut(text: string) {
  const edges = text.split(" ").map((edge) => {
    const [from = "", to = ""] = edge.split(">");
    return { from, to };
  });
  return layOutGraph([...new Set(edges.flatMap(({ from, to }) => [from, to]))], edges);
}

it("draws callers above callees, and callees in call order", () => {
  const { boxes } = layOut("users>web web>cache web>orders orders>db web>db");
  const [users = 0, web = 0, cache = 0, orders, db = 0] = [...boxes.values()].map(({ y }) => y);
  expect([users < web, web < cache, cache === orders, cache < db]).not.toContain(false);
  expect(boxes.get("cache")?.x).toBeLessThan(boxes.get("orders")?.x ?? 0);
});

it("overlaps no boxes and no labels", () => {
  const layout = layOut("u>i p>i i>w w>c w>m w>o o>x o>m o>q q>a a>m i>o");
  const all = [...layout.boxes.values(), ...layout.routes.map(({ label }) => label)];
  for (const a of all) {
    const covering = all.filter((b) => a.y === b.y && a.x < b.x + b.width && b.x < a.x + a.width);
    expect(covering).toEqual([a]);
    expect(a.x + a.width).toBeLessThan(layout.width);
  }
});

it("moves a shared callee to the side of its long edge", () => {
  const { boxes } = layOut("web>orders web>db web>cache orders>payments orders>db orders>emails");
  expect(boxes.get("db")?.x).toBeGreaterThan(boxes.get("emails")?.x ?? Infinity);
});

it("draws the edge that closes a cycle upward", () => {
  const { points = [] } = layOut("users>web web>queue queue>web").routes[2] ?? {};
  expect(points[0]?.y).toBeGreaterThan(points.at(-1)?.y ?? Infinity);
});
