import type { SeriesTable } from "../../../api/range-query";
import type { Seconds } from "../../../base/time";
import type { HeatRow } from "../../../widgets/heatmap";

/** The offset thresholds of the server's dashboard. */
export const BOUNDS: readonly { readonly offset: Seconds; readonly label: string }[] = [
  { offset: 0, label: "ok" },
  { offset: 0.1, label: "warning" },
  { offset: 0.2, label: "alert" },
  { offset: 0.5, label: "page" },
];

/** The heatmap intensity of an offset: one step per threshold exceeded. */
export function intensity(offset: Seconds): number {
  const exceeded = BOUNDS.filter((bound) => Math.abs(offset) > bound.offset).length;
  return Math.max(exceeded - 1, 0) / (BOUNDS.length - 1);
}

export function heatRows(table: SeriesTable): HeatRow[] {
  return table.series
    .map(({ labels, values }) => ({
      name: (labels["instance"] ?? "").replace(/:\d+$/, ""),
      values,
    }))
    .sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}
