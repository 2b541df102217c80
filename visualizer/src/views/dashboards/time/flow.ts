import type { Reading, Row } from "../../../widgets/dashboard";

export interface Column {
  readonly label: string;
  readonly fraction: number | null;
  /** Relative to the highest column, from 0 to 1. */
  readonly height: number;
  readonly severity: Reading["severity"];
}

/** The columns of a histogram whose last bucket is infinite. */
export function columns(rows: readonly Row[]): Column[] {
  const highest = Math.max(...rows.map((row) => row.figures[0]?.value ?? 0), 0) || 1;
  return rows.map(({ label, figures: [reading] }) => ({
    label: label === "never" ? "∞" : bound(label),
    fraction: reading?.value ?? null,
    height: (reading?.value ?? 0) / highest,
    severity: reading?.severity ?? "none",
  }));
}

/** Shortens `up to 2.50 ms` to `2.5ms`. */
function bound(label: string): string {
  return label.replace(/^up to (\S+) /, (_, number: string) => String(Number(number)));
}

export function perMillion(fraction: number): string {
  return Math.round(fraction * 1e6).toLocaleString("en");
}
