import type { ApiResponse } from "../../api/client";
import { RATED, RATED_PREFIX } from "./rated";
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

/** The dashboards to choose from. The first one opens by default. */
export function groupsOf({ rated, grafana, saved }: Catalog): Group[] {
  const served = (isBuiltIn: boolean) =>
    grafana
      .filter(({ builtIn }) => builtIn === isBuiltIn)
      .map(({ name, title }) => ({ value: name, label: title }));
  const offered = RATED.filter(({ source }) => rated.some(({ name }) => name === source)).map(
    ({ id, title }) => ({ value: id, label: title }),
  );
  return [
    { group: "Your team", items: served(false) },
    { group: "Built in", items: [...offered, ...served(true)] },
    {
      group: "Saved in this browser",
      items: saved.map(({ id, title }) => ({ value: id, label: title })),
    },
  ].filter(({ items }) => items.length > 0);
}

/** The dashboard that a URL or a lesson names. `truth` is short for `skew/truth` if it is free. */
export function idOf(wanted: string, { grafana }: Catalog): string {
  const isTaken = grafana.some(({ name }) => name === wanted);
  const rated = RATED.find(({ id }) => id === RATED_PREFIX + wanted);
  return rated && !isTaken ? rated.id : wanted;
}
