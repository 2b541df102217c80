import { seriesColor } from "../../base/palette";
import { duration } from "../../base/time";
import { FONT, type Colors } from "./draw-nodes";
import type { Box, Layout } from "./layout";
import type { BadLink, Message } from "./network";

type Canvas = CanvasRenderingContext2D;

interface Point {
  readonly x: number;
  readonly y: number;
}

/** A curve between two nodes, bent so that the two directions do not overlap. */
export function linkCurve(
  layout: Layout,
  from: string,
  to: string,
): [Point, Point, Point] | undefined {
  const a = layout.nodes.get(from);
  const b = layout.nodes.get(to);
  if (!a || !b || from === to) {
    return undefined;
  }
  const start = { x: a.x + a.width / 2, y: a.y + a.height / 2 };
  const end = { x: b.x + b.width / 2, y: b.y + b.height / 2 };
  const bend = 0.12;
  const middle = {
    x: (start.x + end.x) / 2 + (end.y - start.y) * bend,
    y: (start.y + end.y) / 2 - (end.x - start.x) * bend,
  };
  return [start, middle, end];
}

export function pointOnCurve([a, b, c]: [Point, Point, Point], t: number): Point {
  const u = 1 - t;
  return {
    x: u * u * a.x + 2 * u * t * b.x + t * t * c.x,
    y: u * u * a.y + 2 * u * t * b.y + t * t * c.y,
  };
}

export function strokeCurve(canvas: Canvas, [a, b, c]: [Point, Point, Point]): void {
  canvas.beginPath();
  canvas.moveTo(a.x, a.y);
  canvas.quadraticCurveTo(b.x, b.y, c.x, c.y);
  canvas.stroke();
}

/** Draws dashed lines from nodes to the peers that they consider unreachable. */
export function drawUnreachable(
  canvas: Canvas,
  misses: readonly { from: string; to: string }[],
  layout: Layout,
  colors: Colors,
): void {
  canvas.strokeStyle = colors.alert;
  canvas.lineWidth = 1.25;
  canvas.setLineDash([4, 4]);
  for (const { from, to } of misses) {
    const path = linkCurve(layout, from, to);
    if (path) {
      strokeCurve(canvas, path);
    }
  }
  canvas.setLineDash([]);
}

/** Draws the faulty links, for trainers. */
export function drawBadLinks(
  canvas: Canvas,
  links: readonly BadLink[],
  layout: Layout,
  colors: Colors,
): void {
  canvas.strokeStyle = colors.truth;
  canvas.lineWidth = 1.25;
  for (const link of links) {
    const path = linkCurve(layout, link.from, link.to);
    if (path) {
      strokeCurve(canvas, path);
    }
  }
}

/** Labels the faulty links, on top of everything, where there is space. */
export function labelBadLinks(
  canvas: Canvas,
  links: readonly BadLink[],
  layout: Layout,
  colors: Colors,
): void {
  canvas.font = `600 11px ${FONT}`;
  canvas.textAlign = "center";
  canvas.textBaseline = "middle";
  const marks: Box[] = [];
  for (const link of links) {
    const path = linkCurve(layout, link.from, link.to);
    const text = link.cut ? "✕" : faultText(link);
    const width = canvas.measureText(text).width + 8;
    const mark = path && findFreeBox(layout, marks, path, width);
    if (mark) {
      marks.push(mark);
      canvas.fillStyle = colors.panel;
      canvas.strokeStyle = colors.truth;
      canvas.lineWidth = 1;
      canvas.beginPath();
      canvas.roundRect(mark.x, mark.y, mark.width, mark.height, 8);
      canvas.fill();
      canvas.stroke();
      canvas.fillStyle = colors.truth;
      canvas.fillText(text, mark.x + width / 2, mark.y + 8.5);
    }
  }
  canvas.textAlign = "start";
}

/** The box nearest the middle of a curve that covers no node, title or label. */
function findFreeBox(
  layout: Layout,
  marks: readonly Box[],
  path: [Point, Point, Point],
  width: number,
): Box | undefined {
  const titles = [...layout.regions.values()].map((box) => ({ ...box, width: 96, height: 24 }));
  const taken = [...layout.nodes.values(), ...titles, ...marks];
  return [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74]
    .map((t) => pointOnCurve(path, t))
    .map(({ x, y }) => ({ x: x - width / 2, y: y - 8, width, height: 16 }))
    .find((box) => !taken.some((other) => overlap(box, other)));
}

function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

function faultText(link: BadLink): string {
  return [
    ...(link.delaySeconds > 0 ? [`+${duration(link.delaySeconds)}`] : []),
    ...(link.lossRatio > 0 ? [`${Math.round(link.lossRatio * 1000) / 10} % loss`] : []),
  ].join(" ");
}

export function drawMessages(
  canvas: Canvas,
  messages: readonly Message[],
  at: number,
  layout: Layout,
  channels: readonly string[],
  colors: Colors,
): void {
  canvas.lineWidth = 1.5;
  canvas.strokeStyle = colors.panel;
  for (const message of messages) {
    if (message.sent > at || message.arrived < at) {
      continue;
    }
    const path = linkCurve(layout, message.from, message.to);
    if (path) {
      const progress = (at - message.sent) / Math.max(message.arrived - message.sent, 1e-9);
      const { x, y } = pointOnCurve(path, progress);
      canvas.fillStyle = seriesColor(channels.indexOf(message.channel));
      canvas.beginPath();
      canvas.arc(x, y, 4, 0, 2 * Math.PI);
      canvas.fill();
      canvas.stroke();
    }
  }
}
