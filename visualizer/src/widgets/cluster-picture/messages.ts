import type { Point } from "./layout";
import { looseEnds, pointAt, type Route } from "./routes";
import type { Flow } from "./wires";

/** A message on its way, or at the place where it was lost. */
export interface Dot extends Point {
  readonly isLost: boolean;
  readonly isOfClient: boolean;
  readonly opacity: number;
}

/** The time that a message takes on a link without added delay. */
const TRAVEL_SECONDS = 1.8;
const MAX_DOTS_PER_FLOW = 3;

/** Its multiples fill the range from 0 to 1 evenly, so a few messages already show a share. */
const GOLDEN_RATIO = 0.618_034;

const fraction = (value: number) => value - Math.floor(value);

/**
 * The messages to draw. A dot stands for many: a busier link has more of them, and they are lost
 * as often as its messages are.
 *
 * @param seconds the time of the animation
 */
export function dotsAt(routes: readonly Route[], seconds: number): Dot[] {
  return routes.flatMap((route, i) =>
    route.wire.flows.flatMap((flow, direction) =>
      dotsOf(route, flow, direction === 1, seconds + 7.3 * (2 * i + direction)),
    ),
  );
}

function dotsOf(route: Route, flow: Flow, isReverse: boolean, seconds: number): Dot[] {
  const count = Math.min(Math.ceil(Math.log10(1 + flow.perSecond)), MAX_DOTS_PER_FLOW);
  const trips = seconds / (TRAVEL_SECONDS * (1 + Math.log10(1 + 100 * flow.delaySeconds)));
  const [before, after] =
    route.wire.state === "cut" ? looseEnds(route) : [route.faultAt, route.faultAt];
  const lostAt = isReverse ? 1 - after : before;
  const isOfClient = route.wire.a.servers.length === 0 || route.wire.b.servers.length === 0;
  return Array.from({ length: count }, (_, k) => {
    const progress = fraction(trips + k / count);
    const number = Math.floor(trips + k / count) * count - k;
    const isLost = progress >= lostAt && fraction(number * GOLDEN_RATIO) < flow.lostRatio;
    const way = isLost ? lostAt : progress;
    return {
      ...pointAt(route, isReverse ? 1 - way : way),
      isLost,
      isOfClient,
      opacity: isLost ? 1 - (0.7 * (progress - lostAt)) / (1 - lostAt) : 1,
    };
  });
}
