import { isObject, type JsonObject, parseJson } from "./json-file";
import { migratePanel } from "./legacy-panels";
import {
  type DashboardFile,
  dashboardFile,
  type PanelContent,
  panelContent,
  type PanelHeader,
  panelHeader,
  parse,
  type Variable,
} from "./schema";

export const GRID_COLUMNS = 24;
export const MAX_PANELS = 1000;
const MAX_VARIABLES = 100;
const MAX_QUERIES = 100;
const MAX_PANEL_HEIGHT = 100;
/** The height of a grid cell and the gap below it. */
const CELL_PIXELS = 38;

export interface GridPosition {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

export interface Panel {
  readonly title: string;
  readonly description: string;
  readonly position: GridPosition;
  /** The variable for whose values the panel is repeated. */
  readonly repeat: string | undefined;
  /** The number of repetitions per row; undefined to stack them at the panel's width. */
  readonly maxPerRow: number | undefined;
  /** An error if the panel is invalid or unsupported. */
  readonly content: PanelContent | Error;
}

export interface Row {
  /** Undefined for a group of panels without a row header. */
  readonly title: string | undefined;
  readonly isCollapsed: boolean;
  readonly repeat: string | undefined;
  readonly panels: Panel[];
}

export interface Dashboard {
  readonly title: string;
  readonly uid: string | undefined;
  /** Includes the inputs of an exported dashboard, as hidden variables. */
  readonly variables: readonly Variable[];
  readonly rows: readonly Row[];
}

/**
 * Reads the JSON of a Grafana dashboard. A problem in one panel affects only that panel.
 *
 * @throws Error with the location of the problem and a suggested fix
 */
export function readDashboard(text: string): Dashboard {
  const file = parse(dashboardFile, unwrap(parseJson(text)), "");
  const variables = file.templating.list;
  checkLimit(variables.length, MAX_VARIABLES, "variables");
  const counts = [...file.panels, ...file.rows].map((each) =>
    isObject(each) && Array.isArray(each.panels) ? 1 + each.panels.length : 1,
  );
  checkLimit(
    counts.reduce((sum, count) => sum + count, 0),
    MAX_PANELS,
    "panels and rows",
  );
  const inputs = inputVariables(file).filter(({ name }) => !variables.some((v) => v.name === name));
  return {
    title: file.title?.trim() ? file.title : "Untitled dashboard",
    uid: file.uid === "" ? undefined : file.uid,
    variables: [...inputs, ...variables],
    rows: file.panels.length > 0 ? gridRows(file) : legacyRows(file),
  };
}

function checkLimit(count: number, limit: number, what: string): void {
  if (count > limit) {
    throw new Error(`The dashboard has ${count} ${what}; the limit is ${limit}. Split it up.`);
  }
}

/** Finds the dashboard in a response of Grafana's HTTP API or in a dashboard resource. */
function unwrap(json: unknown): JsonObject {
  const candidates = (isObject(json) ? [json, json.dashboard, json.spec] : []).filter(isObject);
  const dashboard = candidates.find((each) => "panels" in each || "rows" in each);
  if (dashboard) {
    return dashboard;
  }
  throw new Error(
    candidates.some((each) => "elements" in each && "layout" in each)
      ? "Dashboard schema v2 is not supported. In Grafana, export the dashboard with the Classic model."
      : 'This is not a Grafana dashboard: expected an object with "panels" or "rows". In Grafana, export one dashboard as JSON.',
  );
}

function inputVariables(file: DashboardFile): Variable[] {
  return file.__inputs.map(({ name, type, pluginId, value }) => ({
    name,
    type: type === "datasource" ? type : "constant",
    query: (type === "datasource" ? pluginId : value) ?? "",
    hide: 2,
    options: [],
    filters: [],
  }));
}

interface Entry {
  readonly header: PanelHeader;
  readonly jsonPath: string;
}

/** Leaves out the copies of repeated panels that old versions of Grafana saved. */
function entries(panels: readonly unknown[], jsonPath: string): Entry[] {
  return panels
    .map((json, i) => ({
      header: parse(panelHeader, json, `${jsonPath}[${i}]`),
      jsonPath: `${jsonPath}[${i}]`,
    }))
    .filter(({ header }) => header.repeatPanelId === undefined);
}

/** A row owns the panels below it, up to the next row, or contains them if it is collapsed. */
function gridRows(file: DashboardFile): Row[] {
  const all = entries(file.panels, "panels");
  if (all.every(({ header }) => header.gridPos)) {
    const at = ({ header }: Entry) => header.gridPos ?? {};
    all.sort((a, b) => (at(a).y ?? 0) - (at(b).y ?? 0) || (at(a).x ?? 0) - (at(b).x ?? 0));
  }
  const read = (entry: Entry) => readPanel(entry, gridPosition(entry.header.gridPos ?? {}), file);
  const rows: Row[] = [{ title: undefined, isCollapsed: false, repeat: undefined, panels: [] }];
  for (const entry of all) {
    const { type, title = "", collapsed = false, repeat, panels } = entry.header;
    if (type === "row") {
      const inner = entries(panels, `${entry.jsonPath}.panels`).map(read);
      rows.push({ title, isCollapsed: collapsed, repeat, panels: inner });
    } else {
      rows.at(-1)?.panels.push(read(entry));
    }
  }
  return rows.filter((row) => row.title !== undefined || row.panels.length > 0);
}

/** Before schema version 16, panels flowed through rows of 12 columns, with heights in pixels. */
function legacyRows(file: DashboardFile): Row[] {
  const hasHeaders = file.rows.some((row) =>
    [row.showTitle, row.collapse, row.repeat].some(Boolean),
  );
  return file.rows.flatMap((row, i) => {
    if (row.repeatRowId !== undefined) {
      return [];
    }
    let end = 0;
    let y = 0;
    const panels = entries(row.panels, `rows[${i}].panels`).map((entry) => {
      const { span = 4, height = row.height ?? 250 } = entry.header;
      const w = Math.floor(span * 2);
      if (end + w > GRID_COLUMNS) {
        end = 0;
        y++;
      }
      const h = Math.max(Math.ceil(height / CELL_PIXELS), 3);
      end += w;
      return readPanel(entry, gridPosition({ x: end - w, y, w, h }), file);
    });
    const title = hasHeaders ? (row.title ?? "") : undefined;
    return { title, isCollapsed: row.collapse ?? false, repeat: row.repeat, panels };
  });
}

function gridPosition(given: NonNullable<PanelHeader["gridPos"]>): GridPosition {
  const w = clamp(given.w ?? 12, 1, GRID_COLUMNS);
  const h = clamp(given.h ?? 8, 1, MAX_PANEL_HEIGHT);
  return { x: clamp(given.x ?? 0, 0, GRID_COLUMNS - w), y: given.y ?? 0, w, h };
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(Math.round(value), min), max);
}

function readPanel(
  { header, jsonPath }: Entry,
  position: GridPosition,
  file: DashboardFile,
): Panel {
  const library = header.libraryPanel;
  const model = library && file.__elements.find(({ uid }) => uid === library.uid)?.model;
  const json = model ? { ...header, ...parse(panelHeader, model, "__elements") } : header;
  const perRow = json.maxPerRow ?? (json.minSpan ? 12 / json.minSpan : 4);
  return {
    title: json.title ?? library?.name ?? "",
    description: json.description ?? "",
    position,
    repeat: json.repeat,
    maxPerRow: json.repeatDirection === "v" ? undefined : clamp(perRow, 1, GRID_COLUMNS),
    content: readContent(json, jsonPath),
  };
}

function readContent(header: PanelHeader, jsonPath: string): PanelContent | Error {
  if (header.libraryPanel && (header.type ?? "library-panel-ref") === "library-panel-ref") {
    return new Error(
      "This library panel is not in the file. Export the dashboard for sharing externally to include it.",
    );
  }
  try {
    const json = migratePanel(header, jsonPath);
    if (!panelContent.shape.type.safeParse(json.type).success) {
      return new Error(`The panel type "${header.type ?? ""}" is not supported.`);
    }
    const content = parse(panelContent, json, jsonPath);
    const count = content.targets.length;
    return count > MAX_QUERIES
      ? new Error(`The panel has ${count} queries; the limit is ${MAX_QUERIES}.`)
      : content;
  } catch (error) {
    return error as Error;
  }
}
