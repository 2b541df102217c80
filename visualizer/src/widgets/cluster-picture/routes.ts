import type { Area } from "./areas";
import {
  type Box,
  contains,
  distance,
  lineThrough,
  overlap,
  type Point,
  squareAround,
} from "./geometry";
import type { Layout } from "./layout";
import type { Seat } from "./seats";
import { hasOwnFault, isRunning, type Wire } from "./wires";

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
const LABEL_SIZE = { perCharacter: 6.5, padding: 12, arrow: 14, height: 18 };

/** More labels would hide the links. */
const MAX_LABELS = 8;

/** Messages to a machine that is not running end just before it. */
const DOORSTEP = 0.85;

/** The distance from a circle to its links. */
const CLEARANCE = 3;

export function routesOf(wires: readonly Wire[], layout: Layout, areas: readonly Area[]): Route[] {
  const seatOf = new Map(layout.seats.map((seat) => [seat.figure, seat]));
  const placeLabel = labelPlacer(layout);
  const spans = wires.flatMap((wire) => {
    const [a, b] = [seatOf.get(wire.a), seatOf.get(wire.b)];
    return a && b ? { wire, a, b, segment: segmentOf(a, b) } : [];
  });
  // A long link has the most room for a label, so it chooses first.
  const labelPlaces = new Map(
    spans
      .filter(({ wire }) => hasOwnFault(wire))
      .sort((first, second) => lengthOf(second.segment) - lengthOf(first.segment))
      .map(({ wire, segment }) => [wire, placeLabel(wire, segment)]),
  );
  return spans.map(({ wire, a, b, segment }) => {
    const isInner = layout.frames.some(({ seats }) => seats.includes(a) && seats.includes(b));
    const labelAt = labelPlaces.get(wire);
    const faultAt = labelAt ?? placeFault(wire, a, b, areas);
    return { wire, ...segment, isInner, faultAt, hasLabel: labelAt !== undefined };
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

/** The two ends of the gap that a cut or a label leaves in a route, as fractions of the way. */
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
const BORDER = 4;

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
  return wire.isPartitioned ? (exitOf(a, b) ?? 1 - (exitOf(b, a) ?? 0.5)) : 0.5;
}

/**
 * Finds a place for the label of each fault in turn, as a fraction of the way. A label that would
 * cover something is left out, unless it is the first with its text.
 */
function labelPlacer({ seats }: Layout) {
  const taken = seats.flatMap((seat) => [squareAround(seat, seat.radius), seat.text ?? []].flat());
  const shown: string[] = [];
  return ({ effects, toward }: Wire, segment: Segment): number | undefined => {
    const { perCharacter, padding, arrow, height } = LABEL_SIZE;
    const width = perCharacter * effects.length + padding + (toward ? arrow : 0);
    const boxAt = (t: number): Box => {
      const { x, y } = pointAt(segment, t);
      return { x: x - width / 2, y: y - height / 2, width, height };
    };
    const covered = (t: number) => taken.filter((box) => overlap(box, boxAt(t))).length;
    const place = LABEL_PLACES.reduce((best, t) => (covered(t) < covered(best) ? t : best));
    if (shown.length >= MAX_LABELS || (covered(place) > 0 && shown.includes(effects))) {
      return undefined;
    }
    taken.push(boxAt(place));
    shown.push(effects);
    return place;
  };
}
