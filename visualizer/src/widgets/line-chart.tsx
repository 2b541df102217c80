import { type KeyboardEvent, type PointerEvent, useState } from "react";
import { quantity } from "../base/quantity";
import type { Seconds } from "../base/time";
import {
  type Extent,
  linePath,
  nearest,
  percent,
  type Point,
  valueText,
  valueTicks,
} from "./chart-scale";
import type { Bound } from "./limits";
import styles from "./line-chart.module.css";
import { TimeAxis } from "./time-axis";

/** One series with time and value axes. Hovering or the arrow keys show single samples. */
export function LineChart(props: {
  label: string;
  /** In time order. */
  points: readonly Point[];
  unit: string;
  formatTime: (at: Seconds) => string;
  /** The smallest distance between time labels. */
  resolution?: Seconds;
  /** Thresholds, mildest first. The value axis always includes the first. */
  bounds?: readonly Bound[];
}) {
  const { label, points, unit, formatTime, bounds = [] } = props;
  const values = [...points, ...bounds.slice(0, 1)].flatMap(({ value }) => value ?? []);
  const ticks = valueTicks(values, unit);
  const x: Extent = [points[0]?.at ?? 0, points.at(-1)?.at ?? 0];
  const y: Extent = [ticks[0] ?? 0, ticks.at(-1) ?? 1];
  const top = (value: number) => 100 - percent(value, y);
  const { point, handlers } = useCursor(points, x);
  const left = point ? percent(point.at, x) : 0;
  return (
    <figure className={styles.chart}>
      <figcaption title={label}>{label}</figcaption>
      <div className={styles.values} data-axis="value" aria-hidden>
        {ticks.map((tick) => (
          <span key={tick}>{quantity(tick, unit)}</span>
        ))}
      </div>
      <div className={styles.plot}>
        <svg
          viewBox="0 0 100 100"
          preserveAspectRatio="none"
          role="img"
          aria-label={`Chart of ${label}. Use the arrow keys to read values.`}
          tabIndex={0}
          {...handlers}
        >
          {ticks.map((tick) => (
            <line key={tick} x2="100" y1={top(tick)} y2={top(tick)} />
          ))}
          {bounds
            .filter(({ value }) => value > 0 && value <= y[1])
            .map(({ level, value }) => (
              <line key={level} data-level={level} x2="100" y1={top(value)} y2={top(value)} />
            ))}
          <path d={linePath(points, x, y)} />
          {point && <line className={styles.cursor} x1={left} x2={left} y2="100" />}
          <path className={styles.dot} d={linePath(point ? [point] : points.slice(-1), x, y)} />
        </svg>
        <div aria-live="polite">
          {point && (
            <span
              role="tooltip"
              className={styles.tooltip}
              style={{ left: `${left}%`, translate: `-${left}%` }}
            >
              <b>{valueText(point, unit)}</b> at {formatTime(point.at)}
            </span>
          )}
        </div>
      </div>
      <TimeAxis span={x} format={formatTime} resolution={props.resolution} />
    </figure>
  );
}

/** The sample selected by pointer or keyboard, and the handlers that select it. */
function useCursor(points: readonly Point[], [from, to]: Extent) {
  const [at, setAt] = useState<Seconds>();
  const index = at === undefined ? points.length : nearest(points, at);
  const clear = () => {
    setAt(undefined);
  };
  const follow = ({ clientX, currentTarget }: PointerEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    setAt(from + ((clientX - left) / width) * (to - from));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step !== undefined) {
      event.preventDefault(); // otherwise the key also moves the selected time
      setAt(points[index + step]?.at ?? at ?? to);
    }
  };
  return {
    point: points[index],
    handlers: {
      onPointerDown: follow,
      onPointerMove: follow,
      onPointerLeave: clear,
      onBlur: clear,
      onKeyDown,
    },
  };
}
