import type { TimeScale } from "../base/time-scale";
import type { Mark, MarkKind } from "../state/marks";

/** When icons overlap, the earlier kind wins. */
const PRIORITY: readonly MarkKind[] = ["fault", "claim", "act", "alert", "election"];

export interface Icon {
  readonly x: number;
  readonly kind: MarkKind;
  readonly severity?: Mark["severity"];
}

/** Non-overlapping icons for the start of each mark. */
export function iconsOf(marks: readonly Mark[], scale: TimeScale, size: number): readonly Icon[] {
  const icons: Icon[] = [];
  for (const kind of PRIORITY) {
    for (const mark of marks) {
      const x = Math.round(scale.x(mark.at));
      if (mark.kind === kind && icons.every((icon) => Math.abs(icon.x - x) > size)) {
        icons.push({ x, kind, severity: mark.severity });
      }
    }
  }
  return icons.sort((a, b) => a.x - b.x);
}

/** An SVG path of the marks' durations, with overlaps merged. */
export function durationsPath(
  marks: readonly Mark[],
  scale: TimeScale,
  now: number,
  height: number,
): string {
  let path = "";
  let covered = -1;
  for (const mark of marks) {
    const start = Math.round(scale.x(mark.at));
    const from = Math.max(start, covered);
    const to = Math.max(Math.round(scale.x(Math.min(mark.until ?? now, now))), start + 1);
    if (to > from) {
      path += `M${from} 0h${to - from}v${height}h${from - to}z`;
      covered = to;
    }
  }
  return path;
}
