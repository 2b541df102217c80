type Cell = string | number | boolean | null;

const COLLATOR = new Intl.Collator("en", { numeric: true });

/** Compares cells: numbers by value, text in natural order, nulls last. */
export function compare(a: Cell, b: Cell): number {
  if (a === null || b === null) {
    return Number(a === null) - Number(b === null);
  }
  const [left, right] = [Number(a), Number(b)];
  return Number.isNaN(left) || Number.isNaN(right)
    ? COLLATOR.compare(String(a), String(b))
    : left - right;
}
