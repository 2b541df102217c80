import { useElementSize } from "@mantine/hooks";
import { type PointerEvent, useState } from "react";
import { quantity } from "../../base/quantity";
import type { Seconds } from "../../base/time";
import { ticks } from "../../base/time-scale";
import { type Extent, linePath, nearest, percent, valueTicks } from "../../widgets/chart-scale";
import styles from "./charts.module.css";
import { type Curve, type Incident, useSimulatedRows } from "./incidents";
import { asSimulated, axisOf, eventTime, isInRun, runTime, spaced } from "./times";

const MARK_WIDTH = 20;
const LABEL_WIDTH = 90;
const CURSOR_STEPS = 200;

const SOURCES = { recorded: "recorded", simulated: "simulated", "what-if": "what if" };

/** Charts on one time axis, below the numbered events of the timeline, with a shared cursor. */
export function Charts(props: { incident: Incident; curves: readonly Curve[]; duration: Seconds }) {
  const { incident, curves, duration } = props;
  const [cursor, setCursor] = useState<Seconds | null>(null);
  const { ref, width } = useElementSize<HTMLDivElement>();
  const x: Extent = [0, duration];
  const impact: Extent | null = incident.impact && [
    Math.max(0, incident.impact.start),
    Math.min(duration, incident.impact.end ?? duration),
  ];
  const events = asSimulated(incident.events, useSimulatedRows(incident))
    .map((event) => ({ ...event, number: event.row + 1 }))
    .filter((event) => isInRun({ duration }, event));
  const marks = spaced(events, (duration * MARK_WIDTH) / Math.max(width, 1));
  const current = events.findLast(({ at }) => at <= (cursor ?? -1) + duration / CURSOR_STEPS);
  const readout =
    cursor === null
      ? `${impact ? "The recorded impact is shaded. " : ""}Numbers refer to the timeline. Point at a chart, or move the slider, to read values.`
      : runTime(incident, cursor) +
        (current ? ` · after ${current.number}, ${eventTime(current)}: ${current.message}` : "");
  const axis = axisOf(incident);
  return (
    <div className={styles.charts}>
      <div className={styles.head}>
        <p className={styles.readout}>{readout}</p>
        <div ref={ref} className={styles.labels} aria-hidden>
          {marks.map(({ row, at, number, message }) => (
            <b key={row} title={message} style={{ left: `${percent(at, x)}%` }}>
              {number}
            </b>
          ))}
        </div>
        <div className={styles.labels} data-axis={axis.name} aria-hidden>
          {ticks([axis.origin, axis.origin + duration], width / LABEL_WIDTH).map((at) => (
            <span key={at} style={{ left: `${percent(at - axis.origin, x)}%` }}>
              {axis.format(at)}
            </span>
          ))}
        </div>
        <input
          type="range"
          aria-label={`Cursor, in ${axis.name}`}
          aria-valuetext={readout}
          max={duration}
          step={duration / CURSOR_STEPS}
          value={cursor ?? 0}
          onChange={(event) => {
            setCursor(event.currentTarget.valueAsNumber);
          }}
        />
      </div>
      {curves.map((curve, i) => (
        <Chart
          key={i}
          curve={curve}
          x={x}
          impact={impact}
          marks={marks}
          cursor={cursor}
          onCursor={setCursor}
        />
      ))}
    </div>
  );
}

function Chart(props: {
  curve: Curve;
  x: Extent;
  impact: Extent | null;
  marks: readonly { at: Seconds }[];
  cursor: Seconds | null;
  onCursor: (at: Seconds) => void;
}) {
  const { curve, x, impact, cursor } = props;
  const { name, unit, note } = curve;
  const lines = curve.lines.map(({ source, points }) => ({
    source,
    points: points.filter(({ at }) => at >= x[0] && at <= x[1]),
  }));
  const values = lines.flatMap(({ points }) => points.flatMap(({ value }) => value ?? []));
  const levels = valueTicks(values, unit);
  const y: Extent = [levels[0] ?? 0, levels.at(-1) ?? 1];
  const vertical = (at: Seconds) => ({ x1: percent(at, x), x2: percent(at, x), y2: 100 });
  const follow = (event: PointerEvent) => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    props.onCursor(Math.min(1, Math.max(0, (event.clientX - left) / width)) * x[1]);
  };
  return (
    <figure className={styles.chart}>
      <figcaption>
        <strong>{name}</strong>
        {lines.map(({ source, points }) => {
          const point = cursor === null ? undefined : points[nearest(points, cursor)];
          const isNear = point && Math.abs(point.at - (cursor ?? 0)) <= x[1] / 25;
          return (
            <span key={source} data-source={source}>
              {SOURCES[source]} {cursor !== null && quantity(isNear ? point.value : null, unit)}
            </span>
          );
        })}
        {note !== "" && <span className="dim">{note}</span>}
      </figcaption>
      <div className={styles.values} aria-hidden>
        {levels.map((level) => (
          <span key={level}>{quantity(level, unit)}</span>
        ))}
      </div>
      <svg
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        role="img"
        aria-label={`Chart of ${name}`}
        onPointerMove={follow}
      >
        {impact && impact[0] < impact[1] && (
          <rect
            className={styles.impact}
            x={percent(impact[0], x)}
            width={percent(impact[1] - impact[0], x)}
            height="100"
          />
        )}
        {levels.map((level) => (
          <line key={level} x2="100" y1={100 - percent(level, y)} y2={100 - percent(level, y)} />
        ))}
        {props.marks.map(({ at }) => (
          <line key={at} className={styles.mark} {...vertical(at)} />
        ))}
        {lines.map(({ source, points }) => (
          <path key={source} data-source={source} d={linePath(points, x, y)} />
        ))}
        {cursor !== null && <line className={styles.cursor} {...vertical(cursor)} />}
      </svg>
    </figure>
  );
}
