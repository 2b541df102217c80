import type { Machine } from "./cluster-map";
import { duration } from "../../base/time";
import type { Box, Layout } from "./layout";

export const INKS = [
  "ground",
  "panel",
  "raised",
  "line",
  "ink",
  "dim",
  "accent",
  "ok",
  "warn",
  "alert",
  "alert-soft",
  "page",
  "truth",
] as const;

export type Inks = Readonly<Record<(typeof INKS)[number], string>>;

type Canvas = CanvasRenderingContext2D;

export const FONT = 'system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", sans-serif';

/** What NTP holds is within milliseconds. */
const FAR_OFF_SECONDS = 0.1;

/** The colour of a node's state; words and shapes say the same. */
export function inkOf(node: Machine, inks: Inks): string {
  if (node.quarantined) {
    return inks.page;
  }
  switch (node.status) {
    case "running":
      return inks.ok;
    case "booting":
      return inks.accent;
    case "paused":
      return inks.warn;
    case "down":
      return inks.alert;
    case "off":
      return inks.dim;
  }
}

export function drawRegions(canvas: Canvas, layout: Layout, inks: Inks): void {
  canvas.font = `600 12px ${FONT}`;
  canvas.textBaseline = "middle";
  for (const [name, box] of layout.regions) {
    canvas.fillStyle = inks.ground;
    canvas.strokeStyle = inks.line;
    canvas.lineWidth = 1;
    canvas.beginPath();
    canvas.roundRect(box.x + 0.5, box.y + 0.5, box.width - 1, box.height - 1, 4);
    canvas.fill();
    canvas.stroke();
    canvas.fillStyle = inks.dim;
    canvas.fillText(name, box.x + 8, box.y + 13);
  }
}

/** The sign of a node: its shape is the role, its colour the state, a mark the rest. */
export function drawSign(
  canvas: Canvas,
  node: Machine,
  x: number,
  y: number,
  r: number,
  inks: Inks,
) {
  const ink = inkOf(node, inks);
  canvas.beginPath();
  outline(canvas, node.role, x, y, r);
  canvas.lineWidth = Math.max(1, r / 5);
  canvas.strokeStyle = ink;
  if (node.status === "running" && !node.quarantined) {
    canvas.fillStyle = ink;
    canvas.fill();
  }
  canvas.stroke();
  if (node.status === "down" || node.quarantined) {
    canvas.beginPath();
    canvas.moveTo(x - r / 2, y - r / 2);
    canvas.lineTo(x + r / 2, y + r / 2);
    canvas.moveTo(x + r / 2, y - r / 2);
    canvas.lineTo(x - r / 2, y + r / 2);
    canvas.stroke();
  } else if (node.status === "paused") {
    canvas.fillStyle = ink;
    canvas.fillRect(x - r * 0.4, y - r * 0.4, r * 0.25, r * 0.8);
    canvas.fillRect(x + r * 0.15, y - r * 0.4, r * 0.25, r * 0.8);
  }
}

/** Voters are hexagons, stores squares, databases barrels, services circles, clients triangles. */
function outline(canvas: Canvas, role: string, x: number, y: number, r: number): void {
  const corners = { etcd: 6, client: 3 }[role];
  if (corners !== undefined) {
    for (let i = 0; i < corners; i++) {
      const angle = (i / corners) * 2 * Math.PI - Math.PI / 2;
      canvas.lineTo(x + r * Math.cos(angle), y + r * Math.sin(angle));
    }
    canvas.closePath();
  } else if (role === "store") {
    canvas.rect(x - r * 0.8, y - r * 0.8, r * 1.6, r * 1.6);
  } else if (role === "mysql") {
    canvas.roundRect(x - r * 0.75, y - r, r * 1.5, r * 2, r * 0.6);
  } else {
    canvas.arc(x, y, r * 0.9, 0, 2 * Math.PI);
  }
}

export function isLeader(node: Machine): boolean {
  return node.consensus?.role === "leader";
}

interface Look {
  readonly isChosen: boolean;
  readonly isCutOff: boolean;
}

/** Draws a node as far as its cell has room for it. */
export function drawNode(
  canvas: Canvas,
  node: Machine,
  box: Box,
  detail: Layout["detail"],
  look: Look,
  inks: Inks,
): void {
  const { isChosen, isCutOff } = look;
  if (detail === "sign") {
    const r = Math.min(box.width, box.height) * 0.36;
    if (isCutOff) {
      canvas.fillStyle = inks["alert-soft"];
      canvas.fillRect(box.x, box.y, box.width, box.height);
    }
    canvas.globalAlpha = node.status === "running" && !node.quarantined ? 0.6 : 1;
    drawSign(canvas, node, box.x + box.width / 2, box.y + box.height / 2, r, inks);
    canvas.globalAlpha = 1;
    if (isChosen || isLeader(node)) {
      canvas.strokeStyle = isChosen ? inks.accent : inks.ink;
      canvas.lineWidth = isChosen ? 2 : 1;
      canvas.strokeRect(box.x + 0.5, box.y + 0.5, box.width - 1, box.height - 1);
    }
    return;
  }
  canvas.beginPath();
  canvas.roundRect(box.x + 4, box.y + 4, box.width - 8, box.height - 8, 4);
  // Without room for its badge a leader is drawn the other way round.
  const isInverted = detail === "name" && isLeader(node);
  canvas.fillStyle = isInverted ? inks.ink : isCutOff ? inks["alert-soft"] : inks.panel;
  canvas.fill();
  canvas.strokeStyle = isChosen
    ? inks.accent
    : isLeader(node)
      ? inks.ink
      : isCutOff
        ? inks.alert
        : inks.line;
  canvas.lineWidth = isChosen ? 2 : isLeader(node) ? 1.5 : 1;
  canvas.setLineDash(isCutOff && !isChosen ? [4, 3] : []);
  canvas.stroke();
  canvas.setLineDash([]);

  const indent = detail === "name" ? 14 : 20;
  const signX = box.x + indent;
  const textX = signX + indent / 2 + 4;
  const room = box.x + box.width - 7 - textX;
  const middle = detail === "name" ? box.y + box.height / 2 : box.y + 19;
  drawSign(canvas, node, signX, middle, 7, inks);
  canvas.textBaseline = "middle";
  canvas.fillStyle = isInverted ? inks.panel : node.status === "off" ? inks.dim : inks.ink;
  canvas.font = `600 ${detail === "name" ? 11 : 13}px ${FONT}`;
  canvas.fillText(node.name, textX, middle, room);
  if (detail === "card") {
    canvas.font = `12px ${FONT}`;
    const isWell = node.status === "running" && !node.quarantined;
    canvas.fillStyle = isCutOff ? inks.alert : isWell ? inks.ink : inkOf(node, inks);
    canvas.fillText(cardText(node, isCutOff), textX, box.y + 35, room);
    if (node.status === "running") {
      drawFigures(canvas, node, textX, box.y + 50, room, inks);
    }
    if (isLeader(node)) {
      drawLeader(canvas, box, inks);
    }
  }
}

/** As many figures as fit, the most telling first; a clock that is far off stands out. */
function drawFigures(
  canvas: Canvas,
  node: Machine,
  x: number,
  y: number,
  room: number,
  inks: Inks,
): void {
  const figures = [
    {
      text: `clock ${offset(node.clockOffsetSeconds)}`,
      stands: Math.abs(node.clockOffsetSeconds) >= FAR_OFF_SECONDS,
    },
    ...(node.queueSeconds >= 0.001
      ? [{ text: `queue ${duration(node.queueSeconds)}`, stands: node.queueSeconds >= 0.1 }]
      : []),
    ...(node.consensus ? [{ text: node.version, stands: false }] : []),
  ];
  let used = 0;
  for (const { text, stands } of figures) {
    const width = canvas.measureText(text).width;
    if (used + width > room) {
      return;
    }
    canvas.fillStyle = stands ? inks.warn : inks.dim;
    canvas.fillText(text, x + used, y);
    used += width + 8;
  }
}

function drawLeader(canvas: Canvas, box: Box, inks: Inks): void {
  canvas.font = `600 11px ${FONT}`;
  const width = canvas.measureText("leader").width + 10;
  const x = box.x + box.width - 10 - width;
  canvas.fillStyle = inks.ink;
  canvas.beginPath();
  canvas.roundRect(x, box.y + 11, width, 16, 3);
  canvas.fill();
  canvas.fillStyle = inks.panel;
  canvas.fillText("leader", x + 5, box.y + 19.5);
}

/** Voters without a majority cannot write; a leader among them does not know yet. */
function cardText(node: Machine, isCutOff: boolean): string {
  const term = `term ${node.consensus?.term ?? 0}`;
  if (isLeader(node)) {
    return isCutOff ? `${term} · partitioned` : term;
  }
  if (isCutOff && !node.quarantined) {
    return node.consensus ? "partitioned · read-only" : "partitioned";
  }
  return stateText(node);
}

/** What a node is doing, in two or three words. */
export function stateText(node: Machine): string {
  if (node.quarantined) {
    return "quarantined";
  }
  if (node.status !== "running") {
    return node.status;
  }
  const words = node.consensus
    ? [node.consensus.role, `term ${node.consensus.term}`]
    : [node.version];
  return [...words, ...(node.cordoned ? ["cordoned"] : [])].join(" · ");
}

/** How far a clock is off, with its sign; less than a millisecond is nothing. */
export function offset(exact: number): string {
  const seconds = Math.round(exact * 1000) / 1000;
  if (seconds === 0) {
    return "±0";
  }
  return `${seconds < 0 ? "−" : "+"}${duration(Math.abs(seconds))}`;
}
