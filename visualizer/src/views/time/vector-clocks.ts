import type { Series } from "../../api/range-query";
import type { DashboardPanel, Reading } from "../../widgets/dashboard";

/** The vector clock of each node: how many events of each member it knows. */
export const VECTOR_CLOCKS = "max by (instance, member) (vector_clock_counter)";

/** The panel of gaps with columns that say what they are, not only whose. */
export function withUnheard(panel: DashboardPanel, index: number): DashboardPanel {
  return index === 0
    ? { ...panel, columns: panel.columns.map((member) => `unseen events from ${member}`) }
    : panel;
}

/** Puts counters into the rows and columns of the panel that tells what is missing. */
export function clocks(series: readonly Series[], panel: DashboardPanel): DashboardPanel {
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
