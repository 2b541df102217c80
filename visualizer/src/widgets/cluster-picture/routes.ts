import type { Area } from "./areas";
import { contains, distance, lineThrough, type Point } from "./geometry";
import type { Layout, Seat } from "./layout";
import { isRunning, type Wire } from "./wires";

/** Where a wire runs: straight from the circle of its figure `a` to that of its figure `b`. */
export interface Route {
  readonly wire: Wire;
  readonly start: Point;
  readonly end: Point;
  /** Whether it stays within one system. */
  readonly isInner: boolean;
  /** The place of its fault, where lost messages end, as a fraction of the way. */
  readonly faultAt: number;
  /** Whether its fault has a label. */
  readonly hasLabel: boolean;
}

type Segment = Pick<Route, "start" | "end">;

/** The places for a label, the best first. */
const LABEL_PLACES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
const LABEL_SIZE = { width: 80, height: 20 };

/** If more links are faulty, only the first with each kind of fault has a label. */
const MAX_LABELS = 6;

/** Messages to a machine that is not running end just before it. */
const DOORSTEP = 0.85;

/** The distance from a circle to its links. */
const CLEARANCE = 3;

export function routesOf(wires: readonly Wire[], layout: Layout, areas: readonly Area[]): Route[] {
  const seatOf = new Map(layout.seats.map((seat) => [seat.figure, seat]));
  const faulty = wires.filter(({ fault, isInGap }) => fault !== "" && !isInGap);
  const labeled = faulty
    .filter(
      (wire) =>
        faulty.length <= MAX_LABELS || faulty.find(({ fault }) => fault === wire.fault) === wire,
    )
    .slice(0, MAX_LABELS);
  const labels: Point[] = [];
  return wires.flatMap((wire) => {
    const [a, b] = [seatOf.get(wire.a), seatOf.get(wire.b)];
    if (!a || !b) {
      return [];
    }
    const segment = segmentOf(a, b);
    const isInner = layout.frames.some(({ seats }) => seats.includes(a) && seats.includes(b));
    const hasLabel = labeled.includes(wire);
    const faultAt = hasLabel ? placeLabel(segment, labels) : placeFault(wire, a, b, areas);
    return { wire, ...segment, isInner, faultAt, hasLabel };
  });
}

export function pointAt({ start, end }: Segment, t: number): Point {
  return { x: start.x + t * (end.x - start.x), y: start.y + t * (end.y - start.y) };
}

const lengthOf = ({ start, end }: Segment) => Math.max(distance(start, end), 1);

const MAX_CLICK_DISTANCE = 8;

/** The route that a pointer is on. Routes cross, so the nearest one wins. */
export function routeAt(routes: readonly Route[], at: Point): Route | undefined {
  const distanceTo = (route: Route) => {
    const { start, end } = route;
    const along = (at.x - start.x) * (end.x - start.x) + (at.y - start.y) * (end.y - start.y);
    return distance(at, pointAt(route, Math.min(Math.max(along / lengthOf(route) ** 2, 0), 1)));
  };
  return routes
    .map((route) => ({ route, away: distanceTo(route) }))
    .filter(({ away }) => away <= MAX_CLICK_DISTANCE)
    .sort((a, b) => a.away - b.away)[0]?.route;
}

/** The SVG path of the part of a route between two fractions of the way. */
export function pathOf(route: Route, from = 0, to = 1): string {
  return lineThrough([pointAt(route, from), pointAt(route, to)]);
}

/** The two loose ends of a route that is cut, as fractions of the way. */
export function looseEnds(route: Route): [number, number] {
  const half = (route.hasLabel ? 24 : 12) / lengthOf(route);
  return [Math.max(route.faultAt - half, 0), Math.min(route.faultAt + half, 1)];
}

function segmentOf(a: Seat, b: Seat): Segment {
  const centers = { start: a, end: b };
  return {
    start: pointAt(centers, (a.radius + CLEARANCE) / lengthOf(centers)),
    end: pointAt(centers, 1 - (b.radius + CLEARANCE) / lengthOf(centers)),
  };
}

const STEPS = Array.from({ length: 50 }, (_, i) => i / 50);

/** The distance from the shapes of an area to the middle of its border. */
const BORDER = 6;

function placeFault(wire: Wire, a: Seat, b: Seat, areas: readonly Area[]): number {
  if (wire.state === "dead") {
    return isRunning(wire.a) ? DOORSTEP : 1 - DOORSTEP;
  }
  const exitOf = (from: Seat, to: Seat) => {
    const area = areas.find(({ isCutOff, seats }) => isCutOff && seats.includes(from));
    const segment = segmentOf(from, to);
    const isOutside = (t: number) =>
      area?.shapes.every((shape) => !contains(shape, pointAt(segment, t))) === true;
    const exit = STEPS.find(isOutside);
    return exit === undefined ? undefined : Math.min(exit + BORDER / lengthOf(segment), 1);
  };
  return wire.isInGap ? (exitOf(a, b) ?? 1 - (exitOf(b, a) ?? 0.5)) : 0.5;
}

/** @param labels the labels that have a place so far; the new one is added */
function placeLabel(segment: Segment, labels: Point[]): number {
  const overlaps = (t: number) => {
    const { x, y } = pointAt(segment, t);
    return labels.filter(
      (other) =>
        Math.abs(other.x - x) < LABEL_SIZE.width && Math.abs(other.y - y) < LABEL_SIZE.height,
    ).length;
  };
  const place = LABEL_PLACES.reduce((best, t) => (overlaps(t) < overlaps(best) ? t : best));
  labels.push(pointAt(segment, place));
  return place;
}
