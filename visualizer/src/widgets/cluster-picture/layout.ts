import { type Figure, figuresOf, GROUPINGS } from "./figures";
import type { Scene } from "./scene";

/*
 * The cards stand in two rows, and all links run in the lane between them, so that no link crosses
 * a text. Each zone is a run of columns, and a gap separates the sides of a partition.
 */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Card extends Box {
  readonly figure: Figure;
  readonly isOnTop: boolean;
}

/** The part of a zone that is on one side of a partition. */
export interface Bay extends Box {
  readonly zone: string;
  readonly side: number;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly cards: readonly Card[];
  readonly bays: readonly Bay[];
  /** The middle of the gap before each side but the first. */
  readonly gaps: readonly { readonly side: number; readonly x: number }[];
}

export const GAP_WIDTH = 72;

const MARGIN = 8;
const BAY_SPACING = 8;
const MIN_COLUMN_WIDTH = 112;
const MAX_COLUMN_WIDTH = 250;
const MAX_CARD_WIDTH = 176;
const LABEL_HEIGHT = 20;
const MIN_LANE_HEIGHT = 44;

/** More cards have too many links to follow, however wide the picture is. */
const MAX_CARDS = 14;

export const styleOf = ({ x, y, width, height }: Box) => ({ left: x, top: y, width, height });

/** Uses the least grouping that fits. If none does, the layout is larger than the room. */
export function layOut(scene: Scene, room: Omit<Box, "x" | "y">, cardHeight: number): Layout {
  let groups: Figure[][] = [];
  for (const grouping of GROUPINGS) {
    groups = byBay(figuresOf(scene, grouping));
    if (groups.flat().length <= MAX_CARDS && widthOf(groups, MIN_COLUMN_WIDTH) <= room.width) {
      break;
    }
  }
  const spare = (room.width - widthOf(groups, 0)) / Math.max(columnsOf(groups), 1);
  const columnWidth = Math.min(Math.max(spare, MIN_COLUMN_WIDTH), MAX_COLUMN_WIDTH);
  const width = Math.max(room.width, widthOf(groups, columnWidth));
  const height = Math.max(room.height, 2 * (cardHeight + LABEL_HEIGHT) + MIN_LANE_HEIGHT + MARGIN);

  const bays: Bay[] = [];
  const cards: Card[] = [];
  let x = MARGIN + (width - widthOf(groups, columnWidth)) / 2;
  groups.forEach((figures, i) => {
    const { zone = "", side = 0 } = figures[0] ?? {};
    x += spacingBefore(groups, i);
    const size = { width: columnsOf([figures]) * columnWidth, height: height - LABEL_HEIGHT - 4 };
    const bay = { zone, side, x, y: 4, ...size };
    const cardSize = { width: Math.min(columnWidth - 12, MAX_CARD_WIDTH), height: cardHeight };
    bays.push(bay);
    cards.push(...cardsIn(bay, rowsOf(figures, i), cardSize));
    x += bay.width;
  });
  const gaps = bays
    .filter((bay, i) => i > 0 && bay.side !== bays[i - 1]?.side)
    .map((bay) => ({ side: bay.side, x: bay.x - GAP_WIDTH / 2 }));
  return { width, height, cards, bays, gaps };
}

/** Ordered by side, and then as the topology lists the zones. */
function byBay(figures: readonly Figure[]): Figure[][] {
  const zones = [...new Set(figures.map(({ zone }) => zone))];
  const sides = [...new Set(figures.map(({ side }) => side))].sort((a, b) => a - b);
  return sides
    .flatMap((side) =>
      zones.map((zone) => figures.filter((each) => each.side === side && each.zone === zone)),
    )
    .filter((bay) => bay.length > 0);
}

function columnsOf(groups: readonly Figure[][]): number {
  return groups.reduce((sum, figures) => sum + Math.ceil(figures.length / 2), 0);
}

function spacingBefore(groups: readonly Figure[][], i: number): number {
  if (i === 0) {
    return 0;
  }
  return groups[i]?.[0]?.side === groups[i - 1]?.[0]?.side ? BAY_SPACING : GAP_WIDTH;
}

function widthOf(groups: readonly Figure[][], columnWidth: number): number {
  const spacing = groups.reduce((sum, _, i) => sum + spacingBefore(groups, i), 0);
  return 2 * MARGIN + spacing + columnsOf(groups) * columnWidth;
}

/** Clients start the lower row. Zones with one figure alternate, so that their links spread. */
function rowsOf(figures: readonly Figure[], bayIndex: number): [Figure[], Figure[]] {
  if (figures.length === 1 && bayIndex % 2 === 1) {
    return [[], [...figures]];
  }
  const isClient = (figure: Figure) => figure.servers.length === 0;
  const lower = figures.slice(Math.ceil(figures.length / 2));
  return [
    figures.slice(0, Math.ceil(figures.length / 2)),
    [...lower.filter(isClient), ...lower.filter((each) => !isClient(each))],
  ];
}

function cardsIn(bay: Bay, rows: [Figure[], Figure[]], size: Omit<Box, "x" | "y">): Card[] {
  return rows.flatMap((row, rowIndex) =>
    row.map((figure, i) => ({
      figure,
      isOnTop: rowIndex === 0,
      x: bay.x + (bay.width * (i + 0.5)) / row.length - size.width / 2,
      y: rowIndex === 0 ? bay.y + LABEL_HEIGHT : bay.y + bay.height - size.height - 6,
      ...size,
    })),
  );
}
