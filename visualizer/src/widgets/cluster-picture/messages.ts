import { distance, type Point } from "./geometry";
import { looseEnds, pointAt, type Route } from "./routes";
import type { Flow } from "./wires";

/** A message on its way, or at the place where it was lost. */
export interface Dot extends Point {
  /** Its direction, as a vector of length 1. */
  readonly heading: Point;
  readonly isLost: boolean;
  readonly isOfClient: boolean;
  readonly opacity: number;
}

/** The messages in one direction of a route. It holds what does not change between frames. */
export interface Stream {
  readonly start: Point;
  readonly end: Point;
  readonly heading: Point;
  readonly count: number;
  readonly tripSeconds: number;
  /** Keeps the streams out of step with each other. */
  readonly phaseSeconds: number;
  readonly lostRatio: number;
  /** Where lost messages end, as a fraction of the way. */
  readonly lostAt: number;
  readonly isOfClient: boolean;
}

/** The time that a message takes on a link without added delay. */
const TRAVEL_SECONDS = 1.8;
const MAX_DOTS_PER_FLOW = 2;

/** The distance of a message from its link, so that those in opposite directions pass. */
const LANE = 3;

/** This bounds the work for each frame. */
const MAX_STREAMS = 40;

/** Its multiples fill the range from 0 to 1 evenly, so a few messages already show a share. */
const GOLDEN_RATIO = 0.618_034;

const fraction = (value: number) => value - Math.floor(value);

/** A number from 0 to 1 that is far from those of the neighboring indexes. */
export const spread = (index: number) => fraction(index * GOLDEN_RATIO);

/** The streams to animate. If there are too many, the busiest win, and then those with losses. */
export function streamsOf(routes: readonly Route[]): Stream[] {
  return routes
    .flatMap((route, i) =>
      route.wire.flows.map((flow, direction) =>
        streamOf(route, flow, direction === 1, 100 * spread(2 * i + direction)),
      ),
    )
    .filter(({ count }) => count > 0)
    .sort(
      (a, b) =>
        b.count - a.count ||
        Math.ceil(b.lostRatio) - Math.ceil(a.lostRatio) ||
        a.phaseSeconds - b.phaseSeconds,
    )
    .slice(0, MAX_STREAMS);
}

function streamOf(route: Route, flow: Flow, isReverse: boolean, phaseSeconds: number): Stream {
  const [start, end] = isReverse ? [route.end, route.start] : [route.start, route.end];
  const length = Math.max(distance(start, end), 1);
  const isOpen = route.hasLabel || (route.wire.state === "cut" && !route.wire.isPartitioned);
  const [before, after] = isOpen ? looseEnds(route) : [route.faultAt, route.faultAt];
  const heading = { x: (end.x - start.x) / length, y: (end.y - start.y) / length };
  const keepRight = ({ x, y }: Point) => ({ x: x - LANE * heading.y, y: y + LANE * heading.x });
  return {
    start: keepRight(start),
    end: keepRight(end),
    heading,
    count: Math.min(Math.ceil(Math.log10(1 + flow.perSecond)), MAX_DOTS_PER_FLOW),
    tripSeconds: TRAVEL_SECONDS * (1 + Math.log10(1 + 100 * flow.delaySeconds)),
    phaseSeconds,
    lostRatio: flow.lostRatio,
    lostAt: Math.min(isReverse ? 1 - after : before, 0.99),
    isOfClient: route.wire.a.servers.length === 0 || route.wire.b.servers.length === 0,
  };
}

/**
 * The messages to draw. A dot stands for many: a busier link has more of them, and they are lost
 * as often as its messages are.
 *
 * @param seconds the time of the animation
 */
export function dotsAt(streams: readonly Stream[], seconds: number): Dot[] {
  return streams.flatMap((stream) => {
    const { count, lostAt, heading, isOfClient } = stream;
    const trips = (seconds + stream.phaseSeconds) / stream.tripSeconds;
    return Array.from({ length: count }, (_, k) => {
      const progress = fraction(trips + k / count);
      const number = Math.floor(trips + k / count) * count - k;
      const isLost = progress >= lostAt && spread(number) < stream.lostRatio;
      const { x, y } = pointAt(stream, isLost ? lostAt : progress);
      const opacity = isLost ? 1 - (0.7 * (progress - lostAt)) / (1 - lostAt) : 1;
      return { x, y, heading, isLost, isOfClient, opacity };
    });
  });
}
