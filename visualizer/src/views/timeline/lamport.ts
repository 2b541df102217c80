import type { ApiResponse } from "../../api/client";
import type { Seconds } from "../../base/time";
import type { TimeScale } from "../../base/time-scale";

type Traffic = ApiResponse<"/api/sandboxes/{id}/network">;

/** A message, drawn as an arrow. */
export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly family: string;
  readonly sent: Seconds;
  /** Undefined if the message was lost. */
  readonly arrived: Seconds | undefined;
  readonly reason?: string;
}

/** Converts delivered and lost messages to arrows; a family is one protocol. */
export function arrowsOf({ messages, lost }: Pick<Traffic, "messages" | "lost">): readonly Arrow[] {
  const family = (channel: string) => channel.replace(/-.*/, "");
  return [
    ...messages.map(({ channel, ...rest }) => ({ ...rest, family: family(channel) })),
    ...lost.map(({ channel, at, ...rest }) => ({
      ...rest,
      family: family(channel),
      sent: at,
      arrived: undefined,
    })),
  ];
}

/** Message counts by family, in ascending order. */
export function familiesOf(arrows: readonly Arrow[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { family } of arrows) {
    counts.set(family, (counts.get(family) ?? 0) + 1);
  }
  return new Map([...counts].sort(([, a], [, b]) => a - b));
}

/** All senders and receivers, in natural order. */
export function processesOf(arrows: readonly Arrow[]): readonly string[] {
  return [...new Set(arrows.flatMap(({ from, to }) => [from, to]))].sort((a, b) =>
    a.localeCompare(b, "en", { numeric: true }),
  );
}

export interface Line {
  readonly arrow: Arrow;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** The fraction of its path at which a lost message ends. */
const LOST_AT = 0.4;

export function linesOf(
  arrows: readonly Arrow[],
  scale: TimeScale,
  y: ReadonlyMap<string, number>,
): readonly Line[] {
  return arrows.flatMap((arrow) => {
    const y1 = y.get(arrow.from);
    const y2 = y.get(arrow.to);
    if (y1 === undefined || y2 === undefined) {
      return [];
    }
    const x1 = scale.x(arrow.sent);
    return [
      arrow.arrived === undefined
        ? { arrow, x1, y1, x2: x1 + 6, y2: y1 + (y2 - y1) * LOST_AT }
        : { arrow, x1, y1, x2: scale.x(arrow.arrived), y2 },
    ];
  });
}

const HEAD = 5;

/** An SVG path of arrows, with crosses for lost messages. */
export function arrowPath(lines: readonly Line[]): string {
  const at = (x: number, y: number) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return lines
    .map(({ arrow, x1, y1, x2, y2 }) => {
      const body = `M${at(x1, y1)}L${at(x2, y2)}`;
      if (arrow.arrived === undefined) {
        return `${body}M${at(x2 - 3, y2 - 3)}l6 6m-6 0l6 -6`;
      }
      const angle = Math.atan2(y2 - y1, x2 - x1);
      const wing = (turn: number) =>
        at(x2 - HEAD * Math.cos(angle + turn), y2 - HEAD * Math.sin(angle + turn));
      return `${body}M${wing(0.4)}L${at(x2, y2)}L${wing(-0.4)}`;
    })
    .join("");
}

/** The line nearest to a point, if one is within `radius`. */
export function lineAt(lines: readonly Line[], x: number, y: number, radius = 8): Line | undefined {
  let nearest: Line | undefined;
  let minDistance = radius;
  for (const line of lines) {
    const [dx, dy] = [line.x2 - line.x1, line.y2 - line.y1];
    const along = ((x - line.x1) * dx + (y - line.y1) * dy) / Math.max(dx * dx + dy * dy, 1e-9);
    const fraction = Math.min(Math.max(along, 0), 1);
    const distance = Math.hypot(x - line.x1 - fraction * dx, y - line.y1 - fraction * dy);
    if (distance < minDistance) {
      minDistance = distance;
      nearest = line;
    }
  }
  return nearest;
}
