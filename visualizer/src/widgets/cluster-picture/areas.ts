import type { Division } from "./division";
import { cornersOf, hullOf, type Point, type Polygon } from "./geometry";
import type { Frame, Layout } from "./layout";
import type { Side } from "./partitions";
import type { Seat } from "./seats";

/** The ground on which the servers of one side of a partition stand. */
export interface Area {
  readonly isCutOff: boolean;
  readonly seats: readonly Seat[];
  /** The area is their union. */
  readonly shapes: readonly Polygon[];
}

/** The servers of one zone, which are neighbors on their ring. */
export interface Band {
  readonly zone: string;
  readonly seats: readonly Seat[];
}

/**
 * The areas of every divided system. One shape spans the majority. Those of a side that is cut off
 * join only neighbors, so that they enclose no other server; they are drawn on top.
 */
export function areasOf({ frames }: Layout, division: Division): Area[] {
  return frames.flatMap((frame) => {
    const sides = frame.seats.map((seat) => sideOf(seat, division));
    if (!sides.some((side) => side?.isCutOff)) {
      return [];
    }
    return [...new Set(sides)].flatMap((side) => {
      const seats = frame.seats.filter((_, i) => sides[i] === side);
      const groups = side?.isCutOff ? neighborsAmong(seats, frame) : [seats];
      const shapes = groups.map((group) => hullOf(group.flatMap(outlineOf)));
      return side ? { isCutOff: side.isCutOff === true, seats, shapes } : [];
    });
  });
}

/** A figure of several servers counts as cut off if one of them is. */
function sideOf({ figure }: Seat, division: Division): Side | undefined {
  const sides = figure.names.flatMap((name) => division.get(name) ?? []);
  return sides.find((side) => side.isCutOff) ?? sides[0];
}

/** Each seat, with the next one on the ring if that is among them too. */
function neighborsAmong(seats: readonly Seat[], { seats: ring }: Frame): Seat[][] {
  return seats.map((seat) => {
    const next = ring[(ring.indexOf(seat) + 1) % ring.length];
    return next && seats.includes(next) ? [seat, next] : [seat];
  });
}

const CIRCLE = Array.from({ length: 24 }, (_, i) => (i * Math.PI) / 12);

/** The distance from a circle with a label to the edge of its area. */
const MARGIN = 8;

function outlineOf(seat: Seat): Point[] {
  const radius = seat.radius + (seat.text ? MARGIN : 0);
  const circle = CIRCLE.map((angle) => ({
    x: seat.x + radius * Math.cos(angle),
    y: seat.y + radius * Math.sin(angle),
  }));
  return seat.text ? [...circle, ...cornersOf(seat.text)] : circle;
}

/** The bands of the servers, and one for each client; none if there is only one zone. */
export function bandsOf({ frames, seats, zones }: Layout): Band[] {
  const clients = seats.filter(({ figure }) => figure.servers.length === 0);
  const groups = [...frames.map((frame) => frame.seats), ...clients.map((client) => [client])];
  return groups
    .flatMap((group) =>
      zones.map((zone) => ({ zone, seats: group.filter(({ figure }) => figure.zone === zone) })),
    )
    .filter((band) => band.seats.length > 0);
}
