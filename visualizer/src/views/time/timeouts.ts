import type { DashboardPanel, Row } from "../../widgets/dashboard";

/** Rounds the outcomes to whole calls and adds a column of timeouts. */
export function withTimeouts(panel: DashboardPanel): DashboardPanel {
  return {
    ...panel,
    columns: [...panel.columns, "timed out"],
    rows: panel.rows.map((row) => {
      const [sent, inTime] = row.figures;
      if (!sent || !inTime) {
        return row;
      }
      const timedOut =
        sent.value === null || inTime.value === null ? null : sent.value * (1 - inTime.value);
      const rounded = (value: number | null) => ({ ...sent, value: value && Math.round(value) });
      return { ...row, figures: [rounded(sent.value), inTime, rounded(timedOut)] };
    }),
  };
}

/** The configured and recommended timeout, as fractions of the longest one. */
export function timeoutBar(
  row: Row,
  rows: readonly Row[],
): { configured: number; recommended: number } {
  const longest = Math.max(
    ...rows.flatMap((each) => each.figures.map((reading) => reading.value ?? 0)),
  );
  const fraction = (index: number) => (row.figures[index]?.value ?? 0) / (longest || 1);
  return { configured: fraction(0), recommended: fraction(1) };
}
