import { type Box, type GraphLayout, layOutGraph, type Point } from "./graph-layout";

/** A drawing of a graph. */
export interface Drawing extends GraphLayout {
  /** Its boxes have room only for a name, and its edges for one figure. */
  readonly isCompact: boolean;
  /** Callers are to the left of their callees. The points of routes have x and y swapped. */
  readonly isSideways: boolean;
}

/** The scale below which text is hard to read. */
export const LEGIBLE = 0.85;

const NO_LABEL = { width: 8, height: 0 };
const BOX_HEIGHT = 22;

/** The drawings of a graph to choose from, the most detailed first. */
export function drawingsOf(
  names: readonly string[],
  edges: readonly { from: string; to: string }[],
): [Drawing, ...Drawing[]] {
  const width = 36 + 6.5 * Math.min(Math.max(...names.map(({ length }) => length)), 16);
  const compact = (box: typeof NO_LABEL, gap: Point) => {
    const layout = layOutGraph(names, edges, { box, label: NO_LABEL, gap });
    const routes = layout.routes.map(({ points }) => {
      const direct = withoutLabels(points);
      const [from = { x: 0, y: 0 }, to = from] = direct;
      const label = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2, width: 0, height: 0 };
      return { points: direct, label };
    });
    return { ...layout, routes, isCompact: true, isSideways: false };
  };
  const turned = compact({ width: BOX_HEIGHT, height: width }, { x: 4, y: 22 });
  return [
    { ...layOutGraph(names, edges), isCompact: false, isSideways: false },
    compact({ width, height: BOX_HEIGHT }, { x: 6, y: 10 }),
    compact({ width, height: BOX_HEIGHT }, { x: 6, y: 22 }),
    {
      ...turned,
      width: turned.height,
      height: turned.width,
      boxes: new Map([...turned.boxes].map(([name, box]) => [name, swap(box)])),
      routes: turned.routes.map(({ points, label }) => ({ points, label: swap(label) })),
      isSideways: true,
    },
  ];
}

/** The first drawing that is legible in a pane, or else the largest, with the scale that fits. */
export function fit(
  drawings: readonly [Drawing, ...Drawing[]],
  pane: { width: number; height: number },
): [Drawing, number] {
  const scaleOf = ({ width, height, isCompact }: Drawing) =>
    Math.min(pane.width / width, pane.height / height, isCompact ? 1.25 : 1);
  const chosen =
    drawings.find((each) => scaleOf(each) >= LEGIBLE) ??
    drawings.reduce((best, each) => (scaleOf(each) > scaleOf(best) ? each : best));
  // A drawing of the same kind with more room between its rows uses height that would stay empty.
  const tallest = drawings.findLast(
    (each) =>
      each.isCompact === chosen.isCompact &&
      each.isSideways === chosen.isSideways &&
      scaleOf(each) >= 0.95 * scaleOf(chosen),
  );
  return [tallest ?? chosen, scaleOf(tallest ?? chosen)];
}

/** A row of labels without height gives a route the same point twice; it need not bend there. */
export function withoutLabels(points: readonly Point[]): Point[] {
  return points.filter(({ y }, i) => y !== points[i - 1]?.y && y !== points[i + 1]?.y);
}

function swap({ x, y, width, height }: Box): Box {
  return { x: y, y: x, width: height, height: width };
}
