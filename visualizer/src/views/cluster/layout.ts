import type { Box } from "../../base/graph-layout";

export type { Box };

interface Placeable {
  readonly name: string;
  readonly role: string;
  readonly region: string;
}

export interface Layout {
  readonly regions: ReadonlyMap<string, Box>;
  readonly nodes: ReadonlyMap<string, Box>;
  /** The level of detail: a card with metrics, a name, or only an icon. */
  readonly detail: "card" | "name" | "sign";
}

/** Cell sizes, largest first. */
const CELLS = [
  { width: 176, height: 72, detail: "card" },
  { width: 144, height: 64, detail: "card" },
  { width: 88, height: 40, detail: "name" },
  { width: 72, height: 32, detail: "name" },
  { width: 28, height: 28, detail: "sign" },
  { width: 20, height: 20, detail: "sign" },
  { width: 14, height: 14, detail: "sign" },
  { width: 10, height: 10, detail: "sign" },
  { width: 7, height: 7, detail: "sign" },
  { width: 4, height: 4, detail: "sign" },
] as const;

const GAP = 16;
const TITLE = 24;
const PADDING = 8;

/**
 * Gives each region an equal tile and each node the largest cell that fits. Nodes are grouped by
 * role, and the layout is deterministic.
 */
export function layOut(nodes: readonly Placeable[], width: number, height: number): Layout {
  const members = new Map<string, Placeable[]>();
  for (const node of nodes) {
    members.set(node.region, [...(members.get(node.region) ?? []), node]);
  }
  const regions = [...members.keys()].sort();
  const maxMembers = Math.max(...[...members.values()].map((each) => each.length), 1);
  for (const cell of CELLS) {
    const isLast = cell === CELLS[CELLS.length - 1];
    for (const columns of columnChoices(regions.length, width, height)) {
      const rows = Math.ceil(regions.length / columns);
      const tile = {
        width: (width - GAP * (columns + 1)) / columns,
        height: (height - GAP * (rows + 1)) / rows,
      };
      const across = Math.floor((tile.width - 2 * PADDING) / cell.width);
      const down = Math.floor((tile.height - TITLE - PADDING) / cell.height);
      if ((across >= 1 && across * down >= maxMembers) || isLast) {
        return place({ members, regions, columns, tile, cell, across: Math.max(across, 1) });
      }
    }
  }
  return { regions: new Map(), nodes: new Map(), detail: "sign" };
}

/** Column counts, ordered by how square their tiles are. */
function columnChoices(regions: number, width: number, height: number): number[] {
  const stretch = (columns: number) =>
    Math.abs(Math.log(width / columns / (height / Math.ceil(regions / columns))));
  return Array.from({ length: regions }, (_, i) => i + 1).sort((a, b) => stretch(a) - stretch(b));
}

function place(plan: {
  members: ReadonlyMap<string, readonly Placeable[]>;
  regions: readonly string[];
  columns: number;
  tile: { width: number; height: number };
  cell: (typeof CELLS)[number];
  across: number;
}): Layout {
  const { columns, tile, cell } = plan;
  const tiles = new Map<string, Box>();
  const places = new Map<string, Box>();
  plan.regions.forEach((region, i) => {
    const row = Math.floor(i / columns);
    const inRow = Math.min(columns, plan.regions.length - row * columns);
    const indent = ((columns - inRow) * (tile.width + GAP)) / 2;
    const x = GAP + indent + (i % columns) * (tile.width + GAP);
    const y = GAP + row * (tile.height + GAP);
    tiles.set(region, { x, y, ...tile });

    const regionNodes = [...(plan.members.get(region) ?? [])].sort(byRoleAndNumber);
    const across = Math.min(
      plan.across,
      Math.max(1, Math.ceil(Math.sqrt(regionNodes.length * 1.2))),
    );
    const down = Math.ceil(regionNodes.length / across);
    const fits = down * cell.height <= tile.height - TITLE - PADDING;
    const wide = fits ? across : plan.across;
    // Spare space goes between the nodes, up to half a cell, and then around them.
    const high = Math.ceil(regionNodes.length / wide);
    const spareX = tile.width - 2 * PADDING - wide * cell.width;
    const spareY = tile.height - TITLE - PADDING - high * cell.height;
    const stepX = cell.width + Math.min(spareX / (wide + 1), cell.width / 2);
    const stepY = cell.height + Math.min(spareY / (high + 1), cell.height / 2);
    const left = x + (tile.width - (wide - 1) * stepX - cell.width) / 2;
    const top = y + TITLE + (tile.height - TITLE - PADDING - (high - 1) * stepY - cell.height) / 2;
    regionNodes.forEach((node, j) => {
      places.set(node.name, {
        x: left + (j % wide) * stepX,
        y: top + Math.floor(j / wide) * stepY,
        width: cell.width,
        height: cell.height,
      });
    });
  });
  return { regions: tiles, nodes: places, detail: cell.detail };
}

function byRoleAndNumber(a: Placeable, b: Placeable): number {
  return a.role.localeCompare(b.role) || a.name.localeCompare(b.name, "en", { numeric: true });
}

export function nodeAt(layout: Layout, x: number, y: number): string | undefined {
  for (const [name, box] of layout.nodes) {
    if (x >= box.x && x < box.x + box.width && y >= box.y && y < box.y + box.height) {
      return name;
    }
  }
  return undefined;
}
