import type { Seconds } from "../../base/time";
import type { TimeScale } from "../../base/time-scale";
import { startOf, type Item, place } from "./lanes";
import styles from "./lanes.module.css";

/** Must match lanes.module.css. */
const ROW_HEIGHT = 22;
const BAR_TOP = 17;
const MAX_ROWS = 8;

/** Bars are thicker for higher severity. */
const HEIGHTS = {
  pending: 1.5,
  moment: 3,
  leader: 3,
  warn: 3,
  fault: 4,
  down: 4,
  alert: 4,
  page: 5,
} as const;

/** The items of a lane, each labeled at its start. */
export function LaneRows(props: {
  items: readonly Item[];
  scale: TimeScale;
  now: Seconds;
  seek: (at: Seconds) => void;
}) {
  const { scale, now, seek } = props;
  const placed = place(props.items, scale, now, MAX_ROWS);
  const height = ROW_HEIGHT * Math.max(...placed.map(({ row }) => row + 1), 1);
  return (
    <div className={styles.rows} style={{ height }}>
      <svg width={scale.width} height={height} aria-hidden>
        {placed.flatMap(({ item, row, bars }, i) =>
          bars.map(({ x, width, style }, j) => (
            <rect
              key={`${i} ${j}`}
              className={styles[style]}
              x={x}
              y={row * ROW_HEIGHT + BAR_TOP}
              width={width}
              height={HEIGHTS[style]}
            >
              <title>{item.detail}</title>
            </rect>
          )),
        )}
      </svg>
      <ul>
        {placed.map(
          ({ item, row, left }, i) =>
            left !== undefined && (
              <li key={i} style={{ left, top: row * ROW_HEIGHT }}>
                <button
                  type="button"
                  title={item.detail}
                  onPointerDown={(event) => {
                    event.stopPropagation();
                  }}
                  onClick={() => {
                    seek(startOf(item));
                  }}
                >
                  {item.text}
                </button>
              </li>
            ),
        )}
      </ul>
    </div>
  );
}
