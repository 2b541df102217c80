import type { Row } from "../../../widgets/dashboard";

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
