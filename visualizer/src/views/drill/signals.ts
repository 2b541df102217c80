import type { SeriesTable } from "../../api/range-query";

/** The charts of the workspace: a column of the Services dashboard, and how series combine. */
export const SIGNALS = [
  { column: "rate", title: "Request rate", combine: (a: number, b: number) => a + b },
  { column: "errors", title: "Errors", combine: Math.max },
  { column: "p99", title: "p99 latency", combine: Math.max },
] as const;

/** One line from the series whose label has one of the values. It has a gap where all have one. */
export function lineOf(
  table: Pick<SeriesTable, "at" | "series">,
  label: string,
  names: readonly string[],
  combine: (a: number, b: number) => number,
): (number | null)[] {
  const chosen = table.series.filter(({ labels }) => names.includes(labels[label] ?? ""));
  return table.at.map((_, i) => {
    const values = chosen.flatMap((each) => each.values[i] ?? []);
    return values.length === 0 ? null : values.reduce((a, b) => combine(a, b));
  });
}
