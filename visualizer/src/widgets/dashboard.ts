import type { Schema } from "../api/client";
import { quantity } from "../base/quantity";

export type Dashboard = Schema<"Dashboard">;
export type DashboardPanel = Dashboard["panels"][number];
export type Row = DashboardPanel["rows"][number];
export type Reading = Row["figures"][number];

const ORDER: readonly Schema<"Severity">[] = ["none", "ok", "warn", "alert", "page"];

export function isTrouble(level: Schema<"Severity">): boolean {
  return ORDER.indexOf(level) > ORDER.indexOf("ok");
}

/** Whether anything is known of what a panel shows. */
export function isMeasured(panel: DashboardPanel): boolean {
  return panel.rows.some(
    (row) => row.note !== "" || row.figures.some((reading) => reading.value !== null),
  );
}

/** What the page says of a panel beyond its figures. */
export interface Words {
  /** Why its bounds are where they are, or how it is read. */
  readonly why: string;
  /** What it means that there are no figures. */
  readonly silent: string;
}

/** The reading to look at first: the worst, or else the first that is known. */
export function worst(
  panel: Pick<DashboardPanel, "rows">,
): { row: Row; reading: Reading } | undefined {
  const readings = panel.rows.flatMap((row) => row.figures.map((reading) => ({ row, reading })));
  return readings.reduce<{ row: Row; reading: Reading } | undefined>(
    (best, each) => (best === undefined || isWorse(each.reading, best.reading) ? each : best),
    undefined,
  );
}

function isWorse(reading: Reading, other: Reading): boolean {
  const rank = ({ severity, value }: Reading) =>
    isTrouble(severity) ? ORDER.indexOf(severity) : value === null ? -1 : 0;
  const difference = rank(reading) - rank(other);
  return difference === 0 && isTrouble(reading.severity)
    ? excess(reading) > excess(other)
    : difference > 0;
}

/** How many times a figure is beyond the first of its bounds, to tell bad from worse. */
export function excess({ value, limits }: Reading): number {
  if (value === null || !limits) {
    return 0;
  }
  return limits.side === "below" ? limits.warn / value : Math.abs(value) / (limits.warn || 1);
}

/** What a row is about; calls have an arrow between who asks and who is asked. */
export function nameOf(row: Row): string {
  return row.label.replace(" -> ", " → ");
}

/** Panels that tell of one thing. */
export interface Topic {
  readonly title: string;
  readonly panels: readonly DashboardPanel[];
}

/** What somebody has to know of a topic. */
export interface Finding {
  readonly level: Schema<"Severity">;
  readonly title: string;
  readonly value: string;
  /** Which machine or call is meant, and what of it; empty where the title says so. */
  readonly of: string;
  /** The panel that tells more. */
  readonly panel: string;
}

/** One finding for each topic with trouble, the worst first. */
export function findings(topics: readonly Topic[]): Finding[] {
  return topics
    .flatMap(({ title, panels }) => {
      const panel = byBadness(panels)[0];
      const found = panel && worst(panel);
      if (!panel || !found || !isTrouble(panel.severity)) {
        return [];
      }
      const { row, reading } = found;
      return {
        level: panel.severity,
        title,
        value: quantity(reading.value, reading.unit),
        of: about(panel, row, reading),
        panel: panel.title,
      };
    })
    .sort((a, b) => ORDER.indexOf(b.level) - ORDER.indexOf(a.level));
}

function about(panel: DashboardPanel, row: Row, reading: Reading): string {
  switch (panel.form) {
    case "heatmap":
      return nameOf(row);
    case "table": {
      const column = panel.columns[row.figures.indexOf(reading)];
      return [nameOf(row), row.note === "" ? column : row.note.split(":")[0]].join(", ");
    }
    default:
      return "";
  }
}

function byBadness(panels: readonly DashboardPanel[]): DashboardPanel[] {
  return panels.toSorted((a, b) => ORDER.indexOf(b.severity) - ORDER.indexOf(a.severity));
}

/** Where in the page a panel is. */
export function anchor(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");
}
