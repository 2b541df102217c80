import { memo } from "react";
import { barsPath, sum } from "../base/bars";
import { stopwatch } from "../base/time";
import { ticks, type TimeScale } from "../base/time-scale";
import type { Mark } from "../state/marks";
import type { Timeline } from "../state/timeline";
import { Glyph, GLYPH_SIZE } from "../widgets/glyph";
import styles from "./context-strip.module.css";
import { durationsPath, iconsOf } from "./strip-marks";

export const STRIP_HEIGHT = 48;

const ICONS_TOP = 4;
const ALERTS_TOP = 17;
const BARS_TOP = 22;
const BARS_HEIGHT = 12;
const LABEL_BASE = 45;
const LABEL_WIDTH = 120;

/** Line thickness by severity. */
const ALERT_HEIGHTS = { warn: 1.5, alert: 3, page: 4.5 } as const;

/** The run so far: event marks, fired alerts and log volume. */
export const StripDrawing = memo(function StripDrawing(props: {
  timeline: Timeline;
  scale: TimeScale;
}) {
  const { timeline, scale } = props;
  const { binSeconds, lines, virtualSeconds: now } = timeline.run;
  const all = sum(binSeconds, lines.debug, lines.info, lines.warn, lines.error);
  const max = Math.max(...all.values);
  const bars = (counts: typeof all) => barsPath(counts, scale, BARS_HEIGHT, max);
  const durations = (marks: readonly Mark[], height: number) =>
    durationsPath(marks, scale, now, height);
  return (
    <>
      <g transform={`translate(0 ${BARS_TOP})`}>
        <path className={styles.lines} d={bars(all)} />
        <path className={styles.warnings} d={bars(sum(binSeconds, lines.warn, lines.error))} />
      </g>
      <path className={styles.faults} d={durations(ofKind(timeline.marks, "fault"), 2)} />
      <g transform={`translate(0 ${ALERTS_TOP})`}>
        {(["warn", "alert", "page"] as const).map((severity) => (
          <path
            key={severity}
            className={styles[severity]}
            d={durations(
              timeline.marks.filter((mark) => mark.severity === severity),
              ALERT_HEIGHTS[severity],
            )}
          />
        ))}
      </g>
      {iconsOf(timeline.marks, scale, GLYPH_SIZE).map(({ x, kind, severity }) => (
        <g key={`${kind} ${x}`} transform={`translate(${x - GLYPH_SIZE / 2} ${ICONS_TOP})`}>
          <Glyph kind={kind} severity={severity} />
        </g>
      ))}
      {ticks(scale.span, scale.width / LABEL_WIDTH)
        .filter((at) => scale.x(at) < scale.width - LABEL_WIDTH / 3)
        .map((at) => (
          <g key={at} transform={`translate(${scale.x(at)} 0)`}>
            <path className={styles.tick} d={`M.5 ${BARS_TOP + BARS_HEIGHT}V${STRIP_HEIGHT}`} />
            <text x={4} y={LABEL_BASE} className={styles.label}>
              {stopwatch(at, 0)}
            </text>
          </g>
        ))}
    </>
  );
});

function ofKind(marks: readonly Mark[], kind: Mark["kind"]): readonly Mark[] {
  return marks.filter((mark) => mark.kind === kind);
}
