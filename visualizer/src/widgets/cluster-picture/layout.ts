import type { Division } from "./division";
import { clientsOf, type Figure, figuresOf, shownZonesOf, type System, systemsOf } from "./figures";
import { type Box, distance, type Size } from "./geometry";
import { type Facts, nameOf } from "./labels";
import { CROWDED, placeAt, ringIn } from "./ring";
import {
  figureLimitOf,
  labelSizeOf,
  lineHeightOf,
  type Scale,
  SCALES,
  smallRadiusOf,
  widthOf,
} from "./scales";
import type { Scene } from "./scene";
import { namesZones, type Seat, seatsOf, type Subjects } from "./seats";

/*
 * Each system has a frame, in which its servers stand in a ring. The clients stand between the
 * frames. Links and partitions decide no place, so a server keeps its place when it is cut off.
 */

export interface Frame extends Box {
  readonly system: System;
  /** Clockwise. */
  readonly seats: readonly Seat[];
  /** The room for captions, below the ring. */
  readonly footHeight: number;
}

export interface Layout extends Size {
  readonly scale: Scale;
  readonly frames: readonly Frame[];
  /** The servers of all frames, and the clients. */
  readonly seats: readonly Seat[];
  /** Empty if there is only one. */
  readonly zones: readonly string[];
}

/** What there is to place. */
interface Cast extends Subjects {
  readonly systems: readonly System[];
  readonly clients: readonly Figure[];
}

/** The frames are in rows of `columns`. The clients have a column or a row of their own. */
interface Plan {
  readonly columns: number;
  readonly clientsIn: "column" | "row";
}

const GAP = 8;
const PADDING = 6;
const TITLE_HEIGHT = 20;
const CAPTION_HEIGHT = 19;

/** A narrower frame needs two rows for the captions of two sides. */
const WIDE_FRAME = 290;
const MIN_FRAME_WIDTH = 100;

/** The links of clients in a column cross fewer servers, which is worth a smaller ring. */
const COLUMN_BONUS = 1.4;

/** Uses the best scale that fits. If none does, the layout is larger than the room. */
export function layOut(scene: Scene, facts: Facts, division: Division, room: Size): Layout {
  const cast = {
    systems: systemsOf(scene.nodes),
    clients: clientsOf(scene),
    facts,
    division,
    zones: shownZonesOf(scene),
  };
  let size = room;
  for (;;) {
    for (const scale of SCALES) {
      const layout = bestLayout(cast, scale, size);
      if (layout) {
        return layout;
      }
    }
    const height = 1.2 * size.height + GAP;
    size = { width: Math.max(size.width, height / 3), height };
  }
}

function bestLayout(cast: Cast, scale: Scale, size: Size): Layout | undefined {
  const count = Math.max(cast.systems.length, 1);
  const plans: Plan[] = [
    ...(cast.clients.length > 0 ? [{ columns: count, clientsIn: "column" } as const] : []),
    ...Array.from({ length: count }, (_, i) => ({ columns: count - i, clientsIn: "row" }) as const),
  ];
  const rated = plans.flatMap((plan) => {
    const layout = follow(plan, cast, scale, size);
    const bonus = plan.clientsIn === "column" ? COLUMN_BONUS : 1;
    return layout ? { layout, rating: bonus * shortestLink(layout) } : [];
  });
  return rated.sort((a, b) => b.rating - a.rating)[0]?.layout;
}

function shortestLink({ frames, width }: Layout): number {
  const lengths = frames.flatMap(({ seats }) =>
    seats.slice(1).map((seat, i) => distance(seat, seats[i] ?? seat)),
  );
  return Math.min(width, ...lengths);
}

function follow(plan: Plan, cast: Cast, scale: Scale, size: Size): Layout | undefined {
  const { boxes, lane } = divide(plan, cast, scale, size);
  const frames: Frame[] = [];
  for (const [system, box] of boxes) {
    const frame = frameOf(system, box, cast, scale);
    if (!frame) {
      return undefined;
    }
    frames.push(frame);
  }
  const clients = clientSeats(plan, cast, scale, lane);
  const seats = frames.flatMap((frame) => frame.seats);
  return clients && { ...size, scale, frames, seats: [...seats, ...clients], zones: cast.zones };
}

/** The box of each system, and the lane of the clients. */
function divide({ columns, clientsIn }: Plan, cast: Cast, scale: Scale, size: Size) {
  const rows = Array.from({ length: Math.ceil(cast.systems.length / columns) }, (_, i) =>
    cast.systems.slice(i * columns, (i + 1) * columns),
  );
  const hasRow = clientsIn === "row" && cast.clients.length > 0;
  const laneHeight = hasRow ? 2 * (smallRadiusOf(scale) + GAP) : 0;
  const laneWidth = clientsIn === "column" ? clientLabelOf(cast, scale).width + 2 * GAP : 0;
  const height = (size.height - GAP * rows.length - laneHeight) / Math.max(rows.length, 1);
  const laneRow = Math.ceil(rows.length / 2);
  const laneColumn = Math.floor(columns / 2);

  const boxes = new Map<System, Box>();
  let lane: Box = { x: 0, y: laneRow * (height + GAP), width: size.width, height: laneHeight };
  rows.forEach((systems, row) => {
    const y = GAP + row * (height + GAP) + (row >= laneRow ? laneHeight - GAP : 0);
    const spare = size.width - GAP * (systems.length + 1) - laneWidth;
    const total = systems.reduce((sum, each) => sum + weightOf(each), 0);
    let x = GAP;
    systems.forEach((system, column) => {
      if (clientsIn === "column" && column === laneColumn) {
        lane = { x: x - GAP / 2, y, width: laneWidth, height };
        x += laneWidth;
      }
      const width = (spare * weightOf(system)) / total;
      boxes.set(system, { x, y, width, height });
      x += width + GAP;
    });
  });
  return { boxes, lane };
}

/** A system's share of the width of its row, roughly in labels. */
function weightOf({ servers: { length } }: System): number {
  if (length === 1) {
    return 1.1;
  }
  return length < CROWDED ? 1.55 + 0.15 * length : 3.2;
}

function frameOf(system: System, box: Box, cast: Cast, scale: Scale): Frame | undefined {
  const { servers } = system;
  const figures = figuresOf(system, figureLimitOf(servers.length, scale));
  const hasLabels = servers.length <= scale.maxLabeled;
  const hasZone = namesZones(cast, scale);
  const captionRows = box.width < WIDE_FRAME && servers.length > 1 ? 2 : 1;
  const remarkRows = hasLabels ? 0 : Math.min(Math.floor(servers.length / 2), 2);
  const footHeight = CAPTION_HEIGHT * (captionRows + remarkRows) + PADDING / 2;
  // A circle without a label, or the border around a corner of a square, would touch the title.
  const top = TITLE_HEIGHT + (hasLabels && figures.length !== 4 ? 0 : PADDING);
  const room = {
    x: box.x + PADDING,
    y: box.y + top,
    width: box.width - 2 * PADDING,
    height: box.height - top - footHeight - PADDING,
  };
  const places = hasLabels
    ? ringIn(room, figures.length, scale.radius, labelSizeOf(servers, cast.facts, scale, hasZone))
    : ringIn(room, figures.length, smallRadiusOf(scale));
  const fitsTitle = widthOf({ kind: "name", text: system.name }, scale) + GAP <= room.width;
  if (!places || !fitsTitle || box.width < MIN_FRAME_WIDTH) {
    return undefined;
  }
  return { ...box, system, footHeight, seats: seatsOf(figures, places, cast, scale) };
}

function clientLabelOf(cast: Cast, scale: Scale): Size {
  const hasZone = namesZones(cast, scale);
  const widths = cast.clients.flatMap((client) => [
    widthOf({ kind: "name", text: nameOf(client) }, scale),
    widthOf({ kind: "zone", text: hasZone ? client.zone : "" }, scale),
  ]);
  return { width: Math.max(0, ...widths), height: (hasZone ? 2 : 1) * lineHeightOf(scale) };
}

function clientSeats(plan: Plan, cast: Cast, scale: Scale, lane: Box): Seat[] | undefined {
  const { clients } = cast;
  const label = clientLabelOf(cast, scale);
  const radius = smallRadiusOf(scale);
  const [axis, length] =
    plan.clientsIn === "column" ? (["y", "height"] as const) : (["x", "width"] as const);
  const step = lane[length] / clients.length;
  if (step < 2 * radius + label[length] + 2 * GAP) {
    return undefined;
  }
  const middle = { x: lane.x + lane.width / 2, y: lane.y + lane.height / 2 };
  const places = clients.map((_, i) => {
    const at = { ...middle, [axis]: lane[axis] + (i + 0.5) * step - label[length] / 2 };
    return placeAt(at, radius, axis === "y" ? "below" : "right", label);
  });
  return seatsOf(clients, places, cast, scale);
}
