import type { ApiResponse } from "../../api/client";
import { RATED, RATED_PREFIX, type RatedDashboard } from "./rated";
import type { SavedDashboard } from "./saved-dashboards";

/** The dashboards of a sandbox, by origin. */
export interface Catalog {
  readonly rated: ApiResponse<"/api/sandboxes/{id}/dashboards">["dashboards"];
  readonly grafana: ApiResponse<"/api/sandboxes/{id}/grafana-dashboards">["dashboards"];
  readonly saved: readonly SavedDashboard[];
}

export interface Group {
  readonly group: string;
  readonly items: { value: string; label: string }[];
}

/** `withheld` until a drill ends, and `absent` if the scenario has none of its systems. */
export function availability(
  { sources }: RatedDashboard,
  { rated }: Catalog,
): "offered" | "withheld" | "absent" {
  const served = rated.filter(({ name }) => sources.includes(name));
  if (served.length < sources.length) {
    return "withheld";
  }
  return served.some(({ applies }) => applies) ? "offered" : "absent";
}

/** The dashboards to choose from. */
export function groupsOf(catalog: Catalog): Group[] {
  const served = (isBuiltIn: boolean) =>
    catalog.grafana
      .filter(({ builtIn, applies }) => builtIn === isBuiltIn && applies)
      .map(({ name, title }) => ({ value: name, label: title }));
  const option = ({ id, title }: { id: string; title: string }) => ({ value: id, label: title });
  const offered = RATED.filter((each) => availability(each, catalog) === "offered");
  return [
    { group: "Your team", items: served(false) },
    { group: "Built in", items: [...offered.map(option), ...served(true)] },
    { group: "Saved in this browser", items: catalog.saved.map(option) },
  ].filter(({ items }) => items.length > 0);
}

/** The dashboard that fits the sandbox best. */
export function defaultOf({ rated, grafana }: Catalog): string | undefined {
  const applies = (source: string) => rated.some((each) => each.name === source && each.applies);
  const inOrder = [
    grafana.find(({ builtIn }) => !builtIn)?.name,
    applies("services") ? "skew/services" : undefined,
    grafana.find(({ main }) => main)?.name,
    applies("truth-health") ? "skew/truth" : undefined,
    grafana.find((each) => each.applies)?.name,
  ];
  return inOrder.find((id) => id !== undefined);
}

/** The dashboard that a URL or a lesson names. `truth` is short for `skew/truth` if it is free. */
export function idOf(wanted: string, { grafana }: Catalog): string {
  const isTaken = grafana.some(({ name }) => name === wanted);
  const rated = RATED.find(({ id }) => id === RATED_PREFIX + wanted);
  return rated && !isTaken ? rated.id : wanted;
}
