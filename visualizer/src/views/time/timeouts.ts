import type { DashboardPanel, Row } from "../../widgets/dashboard";

/** The panel of outcomes in whole calls, with a column for those that were given up. */
export function withGivenUp(panel: DashboardPanel): DashboardPanel {
  return {
    ...panel,
    columns: [...panel.columns, "timed out"],
    rows: panel.rows.map((row) => {
      const [sent, inTime] = row.figures;
      if (!sent || !inTime) {
        return row;
      }
      const givenUp =
        sent.value === null || inTime.value === null ? null : sent.value * (1 - inTime.value);
      const whole = (value: number | null) => ({ ...sent, value: value && Math.round(value) });
      return { ...row, figures: [whole(sent.value), inTime, whole(givenUp)] };
    }),
  };
}

/** A configured timeout beside the recommended one, as shares of the longest of all. */
export function step(row: Row, rows: readonly Row[]): { configured: number; recommended: number } {
  const longest = Math.max(
    ...rows.flatMap((each) => each.figures.map((reading) => reading.value ?? 0)),
  );
  const share = (index: number) => (row.figures[index]?.value ?? 0) / (longest || 1);
  return { configured: share(0), recommended: share(1) };
}
