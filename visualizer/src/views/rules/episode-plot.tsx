import { useElementSize } from "@mantine/hooks";
import type { Schema } from "../../api/client";
import { minute } from "./plot-layout";
import styles from "./threshold-chart.module.css";
import { valueLabel } from "./value-axis";

type Example = Schema<"EpisodeExample">;

/** The heights in pixels, from the top. */
const ROWS = { high: 12, low: 140, bottom: 148, times: 164, end: 170 };
const CHARACTER_WIDTH = 7;
const LABEL_HEIGHT = 14;
const MIN_FIRING_WIDTH = 3;
const INCIDENT_HEIGHT = 6;

/** The values around an episode, with the threshold and the time for which the alert fired. */
export function EpisodePlot({ example }: { example: Example }) {
  const { ref: box, width } = useElementSize<HTMLElement>();
  const { title, series, threshold, fromMillis, firingFromMillis, firingToMillis } = example;
  const { incidents = [] } = example;
  const { left, right, toMillis, x, y, labeled } = layoutOf(example, width);
  return (
    <figure ref={box} className={styles.plot}>
      <svg width="100%" height={ROWS.end} role="img" aria-label={`An episode of ${title}`}>
        <rect
          className={styles.firing}
          x={x(firingFromMillis)}
          width={Math.max(x(firingToMillis) - x(firingFromMillis), MIN_FIRING_WIDTH)}
          height={ROWS.bottom}
        />
        {incidents.map((incident, i) => (
          <rect
            key={i}
            className={styles.incident}
            x={x(incident.fromMillis)}
            width={Math.max(x(incident.toMillis) - x(incident.fromMillis), MIN_FIRING_WIDTH)}
            height={INCIDENT_HEIGHT}
          />
        ))}
        <g className={styles.axes}>
          <path d={`M${left} ${ROWS.bottom}H${right}`} />
          {labeled.map((value) => (
            <text key={value} x={left - 6} y={y(value) + 4} textAnchor="end">
              {valueLabel(value, example.unit)}
            </text>
          ))}
          <text x={left} y={ROWS.times}>
            {minute(fromMillis)}
          </text>
          <text x={right} y={ROWS.times} textAnchor="end">
            {minute(toMillis)} UTC
          </text>
        </g>
        {threshold !== null && (
          <path className={styles.current} d={`M${left} ${y(threshold)}H${right}`} />
        )}
        <path className={styles.line} d={linePath(example, x, y)} />
      </svg>
      <figcaption>
        <code>
          {title} {series !== "{}" && `on ${series}`}
        </code>
        {threshold !== null && <span>╌ threshold</span>}
        <span>
          Shaded: firing from {minute(firingFromMillis)} to {minute(firingToMillis)}
        </span>
        {incidents.map((incident, i) => (
          <span key={i}>
            Bar: incident from {minute(incident.fromMillis)} to {minute(incident.toMillis)}
            {incident.title !== "" && ` (${incident.title})`}
          </span>
        ))}
      </figcaption>
    </figure>
  );
}

function layoutOf({ values, threshold, fromMillis, stepMillis, unit }: Example, width: number) {
  const shown = [...values, threshold].filter((value) => value !== null);
  const low = shown.length === 0 ? 0 : Math.min(...shown);
  const high = shown.length === 0 ? 0 : Math.max(...shown);
  const y = (value: number) =>
    ROWS.low - (high === low ? 0.5 : (value - low) / (high - low)) * (ROWS.low - ROWS.high);
  const extremes = [...new Set([low, high])];
  const labeled =
    threshold === null
      ? extremes
      : [threshold, ...extremes.filter((each) => Math.abs(y(each) - y(threshold)) >= LABEL_HEIGHT)];
  const left =
    8 + CHARACTER_WIDTH * Math.max(...labeled.map((each) => valueLabel(each, unit).length));
  const right = Math.max(width, left + 1);
  const spanMillis = Math.max(values.length - 1, 1) * stepMillis;
  const x = (millis: number) =>
    left + Math.min(Math.max((millis - fromMillis) / spanMillis, 0), 1) * (right - left);
  return { left, right, toMillis: fromMillis + spanMillis, x, y, labeled };
}

/** Gaps stay empty, and a value between two gaps is a dot. */
function linePath(
  { values, fromMillis, stepMillis }: Example,
  x: (millis: number) => number,
  y: (value: number) => number,
): string {
  return values
    .map((value, i) => {
      if (value === null) {
        return "";
      }
      const point = `${x(fromMillis + i * stepMillis).toFixed(1)} ${y(value).toFixed(1)}`;
      return typeof values[i - 1] === "number" ? `L${point}` : `M${point}h0`;
    })
    .join("");
}
