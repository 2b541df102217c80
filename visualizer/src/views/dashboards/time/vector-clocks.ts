import type { Series } from "../../../api/range-query";
import type { DashboardPanel, Reading } from "../../../widgets/dashboard";

/** Each node's vector clock: the number of events seen from each member. */
export const VECTOR_CLOCKS = "max by (instance, member) (vector_clock_counter)";

/** Gives the gaps panel descriptive column titles. */
export function withGapTitles(panel: DashboardPanel, index: number): DashboardPanel {
  return index === 0
    ? { ...panel, columns: panel.columns.map((member) => `unseen events from ${member}`) }
    : panel;
}

/** Replaces the values of the gaps panel with vector clock counters. */
export function withCounters(series: readonly Series[], panel: DashboardPanel): DashboardPanel {
  const counters = new Map(
    series.map(({ labels, values }) => [
      `${(labels["instance"] ?? "").replace(/:\d+$/, "")} ${labels["member"] ?? ""}`,
      values.findLast((value) => value !== null) ?? null,
    ]),
  );
  return {
    ...panel,
    rows: panel.rows.map((row) => ({
      ...row,
      figures: panel.columns.map((member): Reading => {
        const value = counters.get(`${row.label} ${member}`) ?? null;
        return { value, unit: "count", severity: "none", query: VECTOR_CLOCKS };
      }),
    })),
  };
}
