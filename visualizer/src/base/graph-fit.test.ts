import { expect, test } from "vitest";
import { drawingsOf, fit, LEGIBLE } from "./graph-fit";

/** Each service calls up to `fanOut` others. */
function tree(size: number, fanOut: number) {
  const names = Array.from({ length: size }, (_, i) => `service-${i}`);
  const edges = names.slice(1).map((to, i) => ({ from: `service-${Math.floor(i / fanOut)}`, to }));
  return drawingsOf(names, edges);
}

test("a graph with enough room keeps its labels and its size", () => {
  expect(fit(tree(4, 3), { width: 1000, height: 700 })).toMatchObject([{ isCompact: false }, 1]);
});

test("a tight pane drops the labels before the text gets small", () => {
  const [drawing, scale] = fit(tree(4, 3), { width: 320, height: 200 });

  expect(drawing).toMatchObject({ isCompact: true, isSideways: false });
  expect(scale).toBeGreaterThanOrEqual(LEGIBLE);
});

test("a narrow, tall pane spreads the rows", () => {
  const [low] = fit(tree(4, 3), { width: 320, height: 90 });
  const [tall, scale] = fit(tree(4, 3), { width: 320, height: 400 });

  expect(tall.height).toBeGreaterThan(low.height);
  expect(scale).toBeGreaterThanOrEqual(LEGIBLE);
});

test("fifty services turn sideways, and every box stays inside the pane", () => {
  const [drawing, scale] = fit(tree(50, 4), { width: 1000, height: 700 });

  expect(drawing.isSideways).toBe(true);
  expect(scale).toBeGreaterThan(0.7);
  for (const { x, y, width, height } of drawing.boxes.values()) {
    expect(Math.min(x, y)).toBeGreaterThanOrEqual(0);
    expect((x + width) * scale).toBeLessThanOrEqual(1000);
    expect((y + height) * scale).toBeLessThanOrEqual(700);
  }
});
