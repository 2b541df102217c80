import {
  type Box,
  boundsOf,
  cornersOf,
  distance,
  overlap,
  type Point,
  type Size,
  squareAround,
} from "./geometry";

export type Direction = "above" | "below" | "left" | "right";

/** The center of a figure's circle, and the room for its label. */
export interface Place extends Point {
  readonly radius: number;
  /** Absent if the figure has no label. */
  readonly label?: Box & { readonly direction: Direction };
}

/** The distance from a circle to its label. */
const LABEL_GAP = 5;

/** The least distance between two centers, in radii. It leaves room for the border of a side. */
const MIN_SPACING = 3.3;

/** How far a ring may differ from a circle, as the ratio of its radii. A flat one is a last resort. */
const WIDENINGS = [1.4, 1.8, 2.2];
const HEIGHTENING = 1.25;

/** From this many figures, those at the sides have neighbors above and below them. */
export const CROWDED = 7;

/** Every response of the server leads to the same few rings, until the room changes. */
const rings = new Map<string, readonly Place[] | undefined>();
const MAX_RINGS = 2000;

/**
 * The places on the largest ring that fits a room, clockwise from the top, with the labels outside.
 * Undefined if circles or labels would overlap.
 */
export function ringIn(room: Box, count: number, radius: number, label?: Size) {
  const key = JSON.stringify([room, count, radius, label]);
  if (!rings.has(key)) {
    if (rings.size >= MAX_RINGS) {
      rings.clear();
    }
    rings.set(key, fitRing(room, count, radius, label));
  }
  return rings.get(key);
}

function fitRing(room: Box, count: number, radius: number, label: Size | undefined) {
  const spokes = Array.from({ length: count }, (_, i) => {
    const unit = unitVector(i, count);
    const direction = directionOf(unit, count);
    return { unit, direction, extent: extentOf(placeAt({ x: 0, y: 0 }, radius, direction, label)) };
  });
  const limit = radius * (3 + count);
  const across = Math.min(largestRadius(spokes, room, "x", "width"), limit);
  const down = Math.min(largestRadius(spokes, room, "y", "height"), limit);
  if (across <= 0 || down <= 0) {
    return undefined;
  }
  for (const widening of WIDENINGS) {
    const radii = { x: Math.min(across, widening * down), y: Math.min(down, HEIGHTENING * across) };
    const places = centerIn(room, (center) =>
      spokes.map(({ unit, direction }) => {
        const at = { x: center.x + radii.x * unit.x, y: center.y + radii.y * unit.y };
        return keepToItsHalf(placeAt(at, radius, direction, label), center.x);
      }),
    );
    if (places && areApart(places)) {
      return places;
    }
  }
  return undefined;
}

/** The places around the center that puts them in the middle of a room, if they fit it. */
function centerIn(room: Box, around: (center: Point) => Place[]): Place[] | undefined {
  const bounds = boundsOf(around({ x: 0, y: 0 }).flatMap(boxesOf).flatMap(cornersOf));
  const spare = { x: room.width - bounds.width, y: room.height - bounds.height };
  return Math.min(spare.x, spare.y) > -0.5
    ? around({ x: room.x + spare.x / 2 - bounds.x, y: room.y + spare.y / 2 - bounds.y })
    : undefined;
}

export function placeAt(at: Point, radius: number, direction: Direction, label?: Size): Place {
  if (!label) {
    return { ...at, radius };
  }
  const reach = radius + LABEL_GAP;
  const corner = {
    above: { x: at.x - label.width / 2, y: at.y - reach - label.height },
    below: { x: at.x - label.width / 2, y: at.y + reach },
    left: { x: at.x - reach - label.width, y: at.y - label.height / 2 },
    right: { x: at.x + reach, y: at.y - label.height / 2 },
  }[direction];
  return { ...at, radius, label: { ...corner, ...label, direction } };
}

/** The boxes of a place's circle and label. */
export function boxesOf(place: Place): Box[] {
  return [squareAround(place, place.radius), ...(place.label ? [place.label] : [])];
}

const extentOf = (place: Place) => boundsOf(boxesOf(place).flatMap(cornersOf));

/** Two figures stand in a row, and four in a square. */
function unitVector(index: number, count: number): Point {
  const start = count === 2 || count === 4 ? -0.5 : 0;
  const angle = (2 * Math.PI * (index + start)) / count;
  const rounded = (value: number) => Math.round(value * 1e6) / 1e6;
  return count === 1
    ? { x: 0, y: 0 }
    : { x: rounded(Math.sin(angle)), y: rounded(-Math.cos(angle)) };
}

function directionOf({ x, y }: Point, count: number): Direction {
  if (count >= CROWDED && Math.abs(x) > 0.6) {
    return x < 0 ? "left" : "right";
  }
  return y < 0 ? "above" : "below";
}

/** The radius along one axis at which the two outermost figures touch the edges of the room. */
function largestRadius(
  spokes: readonly { unit: Point; extent: Box }[],
  room: Box,
  axis: "x" | "y",
  length: "width" | "height",
): number {
  const limits = spokes.flatMap((first) =>
    spokes
      .filter((last) => last.unit[axis] > first.unit[axis])
      .map((last) => {
        const overhang = last.extent[axis] + last.extent[length] - first.extent[axis];
        return (room[length] - overhang) / (last.unit[axis] - first.unit[axis]);
      }),
  );
  return Math.min(...limits);
}

/** The two labels at the bottom of a narrow ring move apart. */
function keepToItsHalf(place: Place, middle: number): Place {
  const { label } = place;
  if (label?.direction !== "below" || place.x === middle) {
    return place;
  }
  const x =
    place.x < middle ? Math.min(label.x, middle - label.width - 1) : Math.max(label.x, middle + 1);
  return { ...place, label: { ...label, x } };
}

function areApart(places: readonly Place[]): boolean {
  return places.every((a, i) =>
    places
      .slice(i + 1)
      .every(
        (b) =>
          distance(a, b) >= MIN_SPACING * a.radius &&
          !boxesOf(a).some((box) => boxesOf(b).some((other) => overlap(box, other))),
      ),
  );
}
