import type { Schema } from "../../api/client";
import { duration, type Seconds } from "../../base/time";

export type Diagram = Schema<"WriteDiagram">;
export type Row = Schema<"WriteRow">;
export type Server = Diagram["servers"][number];

/** A vertical line: one server, one client, or all clients. */
export interface Lane {
  readonly name: string;
  readonly title: string;
  readonly x: number;
  /** Such as `5m ahead`; absent for a clock that is right. */
  readonly clock: string | undefined;
  /** The ranges of y in which the server does not run. */
  readonly outages: readonly (readonly [number, number])[];
}

/** A horizontal band, with the y of its middle. */
export type Band = { readonly y: number } & BandContent;

type BandContent =
  | { readonly type: "row"; readonly row: Row }
  | { readonly type: "heading"; readonly title: string; readonly gap: string }
  | { readonly type: "holdings" };

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly laneWidth: number;
  readonly lanes: readonly Lane[];
  readonly bands: readonly Band[];
  readonly xOf: (node: string) => number;
}

/** The width of each of the two columns of times. */
export const GUTTER = 96;
export const HEADER_HEIGHT = 56;

const MIN_LANE_WIDTH = 62;
const MAX_LANE_WIDTH = 190;
const HEIGHTS = { row: 25, heading: 22, holdings: 44 };
const MIN_ROW_HEIGHT = 21;
/** Smaller text would be hard to read, so a diagram that needs less scrolls. */
const MIN_SCALE = 0.75;
const MIN_GAP: Seconds = 0.5;
const MIN_CLOCK_ERROR: Seconds = 0.01;

const TITLES: Readonly<Record<Row["subject"], string>> = {
  rival: "An earlier write",
  write: "This write",
  "other-update": "Another update",
  cluster: "",
  read: "A later read",
};

/** Fits a diagram into a box, first with closer rows, and then at a smaller scale. */
export function fit(diagram: Diagram, width: number, height: number) {
  const roomy = layOut(diagram, width);
  const excess = Math.max(roomy.height - height, 0) / Math.max(diagram.rows.length, 1);
  const rowHeight = Math.max(HEIGHTS.row - excess, MIN_ROW_HEIGHT);
  const tight = layOut(diagram, width, rowHeight);
  const scale = Math.max(Math.min(1, width / tight.width, height / tight.height), MIN_SCALE);
  return { layout: layOut(diagram, width / scale, rowHeight), scale };
}

/** Rows are evenly spaced, because their gaps range from microseconds to minutes. */
export function layOut(diagram: Diagram, available: number, rowHeight = HEIGHTS.row): Layout {
  const { servers } = diagram;
  const clients = clientLanes(diagram);
  const names = [...clients, ...servers.map(({ name }) => name)];
  const share = (available - 2 * GUTTER) / names.length;
  const laneWidth = Math.min(Math.max(share, MIN_LANE_WIDTH), MAX_LANE_WIDTH);
  const placeOf = (node: string) => Math.max(0, names.indexOf(node));
  const xOf = (node: string) => GUTTER + (placeOf(node) + 0.5) * laneWidth;

  const heights = { ...HEIGHTS, row: rowHeight };
  let height = HEADER_HEIGHT;
  const bands = contentsOf(diagram).map((content) => {
    height += heights[content.type];
    return { ...content, y: height - heights[content.type] / 2 };
  });
  const lane = (name: string, title: string): Lane => ({
    name,
    title,
    x: xOf(name),
    clock: clockError(diagram.rows.filter(({ node }) => placeOf(node) === placeOf(name))),
    outages: outagesOf(name, bands, height),
  });
  return {
    width: 2 * GUTTER + names.length * laneWidth,
    height: height + 4,
    laneWidth,
    lanes: [
      ...clients.map((name) => lane(name, "")),
      ...servers.map(({ name, title }) => lane(name, title)),
    ],
    bands,
    xOf,
  };
}

function contentsOf({ rows, heldSeconds }: Diagram): BandContent[] {
  const held = rows.findLastIndex(({ virtualSeconds }) => virtualSeconds <= heldSeconds);
  return rows.flatMap((row, index): BandContent[] => {
    const isFirst = rows.findIndex(({ subject }) => subject === row.subject) === index;
    const pause = row.virtualSeconds - (rows[index - 1] ?? row).virtualSeconds;
    const gap = pause >= MIN_GAP ? `${duration(pause)} later` : "";
    const resumes = gap !== "" && hasTwoUpdates(rows) && rows[index - 1]?.subject !== row.subject;
    const title = isFirst || resumes ? TITLES[row.subject] : "";
    return [
      ...(title || gap ? [{ type: "heading", title, gap } as const] : []),
      { type: "row", row },
      ...(index === held ? [{ type: "holdings" } as const] : []),
    ];
  });
}

function hasTwoUpdates(rows: readonly Row[]): boolean {
  return rows.some(({ subject }) => subject === "other-update");
}

/** The clients of two updates have a lane each. Any others share one. */
function clientLanes({ rows, servers, write }: Diagram): string[] {
  const nodes = new Set([write.client, ...rows.map(({ node, from }) => from ?? node)]);
  const clients = [...nodes].filter((node) => !servers.some(({ name }) => name === node)).sort();
  return clients.length === 1 || hasTwoUpdates(rows) ? clients : ["clients"];
}

export function hasWrongClock(row: Row): boolean {
  return Math.abs(row.clockOffsetSeconds) >= MIN_CLOCK_ERROR;
}

/** The largest error of a clock in these rows. */
function clockError(rows: readonly Row[]): string | undefined {
  const [worst] = rows
    .filter(hasWrongClock)
    .map(({ clockOffsetSeconds }) => clockOffsetSeconds)
    .sort((a, b) => Math.abs(b) - Math.abs(a));
  return worst === undefined
    ? undefined
    : `${duration(Math.abs(worst))} ${worst > 0 ? "ahead" : "behind"}`;
}

function outagesOf(node: string, bands: readonly Band[], bottom: number): [number, number][] {
  const changes = bands.flatMap((band) =>
    band.type === "row" && band.row.node === node && ["down", "up"].includes(band.row.kind)
      ? [{ y: band.y, isDown: band.row.kind === "down" }]
      : [],
  );
  return changes.flatMap(({ y, isDown }, index) =>
    isDown ? [[y, changes[index + 1]?.y ?? bottom] as [number, number]] : [],
  );
}

/** Whether a row is a message that was dropped, or a link that is cut. */
export function isBlocked(row: Row): boolean {
  return row.from !== undefined && row.sentSeconds === undefined;
}

export function labelOf(row: Row): string {
  return isBlocked(row) && row.kind !== "cut" ? `${row.text} never arrived` : row.text;
}

/** The time of day of a date, to a tenth of a millisecond. */
export function timeOfDay(date: string): string {
  const [time = "", fraction = ""] = date.slice(11, -1).split(".");
  return `${time}.${fraction.padEnd(4, "0").slice(0, 4)}`;
}

export function holdingText({ holding, values }: Server, isDeletion: boolean): string {
  switch (holding) {
    case "this-write":
      return isDeletion ? "deleted" : "this write";
    case "older":
      return values.length > 0 ? "older value" : "no value";
    case "other":
      return values.length > 0 ? "other write" : "no value";
    case "down":
      return "(down)";
    case "no-replica":
      return "";
  }
}
