import { useElementSize } from "@mantine/hooks";
import type { Schema } from "../../api/client";
import { KIND_LABELS, type Mark } from "./pareto-front";
import styles from "./rules.module.css";
import { changes, delay, perWeek } from "./format";

const LEFT = 48;
const RIGHT = 16;
const TOP = 24;
const BOTTOM = 24;
const LABEL_WIDTH = 72;

/**
 * Plots settings by detection time and false positives, or on one axis if none has false positives.
 * The list below the plot is its text alternative.
 */
export function SettingsPlot(props: {
  rule: Schema<"AlertSetting">;
  /** Fastest first. */
  marks: readonly Mark[];
}) {
  const { rule, marks } = props;
  const { ref: box, width } = useElementSize<HTMLDivElement>();
  const maxFalsePositives = Math.max(...marks.map(({ falsePositives }) => falsePositives));
  const longest = Math.max(...marks.map(({ undetected }) => undetected), 1);
  const isLine = maxFalsePositives === 0;
  const height = isLine ? 72 : 208;
  const right = Math.max(width - RIGHT, LEFT);
  const base = height - BOTTOM;
  const position = ({ falsePositives, undetected }: Mark) => {
    const fraction = isLine ? undetected / longest : falsePositives / maxFalsePositives;
    const x = LEFT + fraction * (right - LEFT);
    return { x, y: isLine ? base : base - (undetected / longest) * (base - TOP) };
  };
  const front = marks.filter(({ isBest }) => isBest).map(position);
  return (
    <div ref={box} className={styles.plot}>
      <svg width="100%" height={height} aria-hidden>
        <text x={0} y={12}>
          mean time undetected
        </text>
        {isLine ? (
          <path className={styles.axis} d={`M${LEFT} ${base}H${right}`} />
        ) : (
          <>
            <path className={styles.axis} d={`M${LEFT} ${TOP}V${base}H${right}`} />
            <text x={LEFT - 8} y={TOP + 4} textAnchor="end">
              {delay(longest)}
            </text>
          </>
        )}
        <text x={LEFT - 8} y={base + 4} textAnchor="end">
          0:00
        </text>
        <text x={right} y={height - 4} textAnchor="end">
          {isLine
            ? delay(longest)
            : `${perWeek({ value: maxFalsePositives, low: null, high: null })[0]} false positives per week`}
        </text>
        {!isLine && (
          <polyline
            className={styles.front}
            points={front.map(({ x, y }) => `${x},${y}`).join(" ")}
          />
        )}
        {marks.map((mark) => {
          const { x, y } = position(mark);
          const isAtEnd = x > right - LABEL_WIDTH;
          return (
            <g key={`${mark.expr} ${mark.for}`}>
              <circle
                className={styles[mark.kind]}
                cx={x}
                cy={y}
                r={mark.kind === "other" ? 3.5 : 6}
              >
                <title>{changes(rule, mark).join(", ") || "current setting"}</title>
              </circle>
              {mark.kind !== "other" && (
                <text
                  className={styles.label}
                  x={isLine ? x : x + (isAtEnd ? -10 : 10)}
                  y={isLine ? y - 12 : y + 4}
                  textAnchor={isAtEnd ? "end" : isLine ? "middle" : "start"}
                >
                  {KIND_LABELS[mark.kind]}
                </text>
              )}
            </g>
          );
        })}
      </svg>
    </div>
  );
}
