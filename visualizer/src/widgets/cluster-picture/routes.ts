import { type Card, GAP_WIDTH, type Layout, type Point } from "./layout";
import { isRunning, type Wire } from "./wires";

/** Where a wire runs: a quadratic curve from its figure `a` to its figure `b`. */
export interface Route {
  readonly wire: Wire;
  readonly start: Point;
  readonly control: Point;
  readonly end: Point;
  /** The place of its fault, where lost messages end, as a fraction of the way. */
  readonly faultAt: number;
}

type Curve = Pick<Route, "start" | "control" | "end">;

/** The places for a label, the best first. */
const LABEL_PLACES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
const LABEL_SIZE = { width: 96, height: 20 };

/** Messages to a machine that is not running end just before it. */
const DOORSTEP = 0.85;

export function routesOf(wires: readonly Wire[], layout: Layout): Route[] {
  const cardOf = new Map(layout.cards.map((card) => [card.figure, card]));
  const labels: Point[] = [];
  return wires.flatMap((wire) => {
    const [a, b] = [cardOf.get(wire.a), cardOf.get(wire.b)];
    if (!a || !b) {
      return [];
    }
    const curve = curveOf(a, b, layout);
    return { wire, ...curve, faultAt: placeFault(wire, curve, layout, labels) };
  });
}

export function pointAt({ start, control, end }: Curve, t: number): Point {
  const mix = (from: number, via: number, to: number) =>
    (1 - t) ** 2 * from + 2 * t * (1 - t) * via + t ** 2 * to;
  return { x: mix(start.x, control.x, end.x), y: mix(start.y, control.y, end.y) };
}

const MAX_CLICK_DISTANCE = 8;

/** Points that are a few pixels apart even on a long route. */
const SAMPLES = Array.from({ length: 201 }, (_, i) => i / 200);

/** The route that a pointer is on. Routes run close together, so the nearest one wins. */
export function routeAt(routes: readonly Route[], { x, y }: Point): Route | undefined {
  const distanceTo = (route: Route) =>
    Math.min(...SAMPLES.map((t) => pointAt(route, t)).map((at) => Math.hypot(at.x - x, at.y - y)));
  return routes
    .map((route) => ({ route, distance: distanceTo(route) }))
    .filter(({ distance }) => distance <= MAX_CLICK_DISTANCE)
    .sort((a, b) => a.distance - b.distance)[0]?.route;
}

/** The SVG path of the part of a route between two fractions of the way. */
export function pathOf(route: Route, from = 0, to = 1): string {
  const [first, middle, last] = [from, (from + to) / 2, to].map((t) => pointAt(route, t));
  if (!first || !middle || !last) {
    return "";
  }
  const control = (axis: "x" | "y") => 2 * middle[axis] - (first[axis] + last[axis]) / 2;
  return `M${first.x} ${first.y}Q${control("x")} ${control("y")} ${last.x} ${last.y}`;
}

/** The two loose ends of a route that is cut, as fractions of the way. */
export function looseEnds({ wire, start, end, faultAt }: Route): [number, number] {
  const half = wire.isInGap
    ? (0.4 * GAP_WIDTH) / Math.max(Math.abs(end.x - start.x), 1)
    : 28 / Math.max(Math.hypot(end.x - start.x, end.y - start.y), 1);
  return [Math.max(faultAt - half, 0), Math.min(faultAt + half, 1)];
}

function curveOf(a: Card, b: Card, layout: Layout): Curve {
  const [start, end] = [anchorOf(a, b), anchorOf(b, a)];
  const middle = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
  if (a.isOnTop !== b.isOnTop) {
    return { start, control: middle, end };
  }
  // Within a row, a longer link reaches further into the lane.
  const lane = Math.abs(layout.height - 2 * start.y);
  const depth = lane * Math.min(0.35 + (0.9 * Math.abs(end.x - start.x)) / layout.width, 0.95);
  return { start, control: { x: middle.x, y: middle.y + (a.isOnTop ? depth : -depth) }, end };
}

/** The links of a card fan out along the edge that faces the lane. */
function anchorOf(card: Card, other: Card): Point {
  const limit = 0.4 * card.width;
  const shift = Math.min(Math.max(0.08 * (other.x - card.x), -limit), limit);
  return { x: card.x + card.width / 2 + shift, y: card.isOnTop ? card.y + card.height : card.y };
}

/** @param labels the labels that have a place so far; a new one is added */
function placeFault(wire: Wire, curve: Curve, layout: Layout, labels: Point[]): number {
  const gap = layout.gaps.find(({ side }) => side === Math.max(wire.a.side, wire.b.side));
  if (wire.isInGap && gap) {
    return (gap.x - curve.start.x) / (curve.end.x - curve.start.x);
  }
  if (wire.state === "dead") {
    return isRunning(wire.a) ? DOORSTEP : 1 - DOORSTEP;
  }
  if (wire.fault === "") {
    return 0.5;
  }
  const overlaps = (t: number) => {
    const { x, y } = pointAt(curve, t);
    return labels.filter(
      (other) =>
        Math.abs(other.x - x) < LABEL_SIZE.width && Math.abs(other.y - y) < LABEL_SIZE.height,
    ).length;
  };
  const place = LABEL_PLACES.reduce((best, t) => (overlaps(t) < overlaps(best) ? t : best));
  labels.push(pointAt(curve, place));
  return place;
}
