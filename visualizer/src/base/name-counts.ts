/** Lists distinct names with their counts: `Skew ×3, Fork`. */
export function formatCounts(names: readonly string[]): string {
  return [...new Set(names)]
    .map((name) => {
      const count = names.filter((each) => each === name).length;
      return count === 1 ? name : `${name} ×${count}`;
    })
    .join(", ");
}
