export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export type Box = Point & Size;

/** The corners of a convex shape, clockwise on the screen. */
export type Polygon = readonly Point[];

export const styleOf = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });

export const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y);

/** The direction from one point to another, clockwise from the right. */
export const degreesOf = (from: Point, to: Point) =>
  (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;

export const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

export function squareAround({ x, y }: Point, radius: number): Box {
  return { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius };
}

export function cornersOf({ x, y, width, height }: Box): Point[] {
  return [x, x + width].flatMap((left) => [y, y + height].map((top) => ({ x: left, y: top })));
}

export function boundsOf(points: readonly Point[]): Box {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

/** Positive if the way from `a` over `b` to `c` turns clockwise on the screen. */
const turn = (a: Point, b: Point, c: Point) =>
  (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

/** The convex hull, by Andrew's monotone chain. */
export function hullOf(points: readonly Point[]): Polygon {
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  return [...chainOf(sorted), ...chainOf(sorted.toReversed())];
}

function chainOf(points: readonly Point[]): Point[] {
  const chain: Point[] = [];
  const endsInDent = (next: Point) => {
    const [a, b] = chain.slice(-2);
    return a !== undefined && b !== undefined && turn(a, b, next) <= 0;
  };
  for (const point of points) {
    while (endsInDent(point)) {
      chain.pop();
    }
    chain.push(point);
  }
  return chain.slice(0, -1);
}

export function contains(polygon: Polygon, point: Point): boolean {
  return polygon.every(
    (corner, i) => turn(corner, polygon[(i + 1) % polygon.length] ?? corner, point) >= 0,
  );
}

/** An SVG path through the points. */
export function lineThrough(points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}`;
}
