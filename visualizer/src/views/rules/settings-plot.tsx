import { useElementSize } from "@mantine/hooks";
import type { Schema } from "../../api/client";
import { KIND_LABELS, type Mark } from "./front";
import styles from "./rules.module.css";
import { changes, delay, perWeek } from "./words";

const LEFT = 48;
const RIGHT = 16;
const TOP = 24;
const BOTTOM = 24;
/** For a label beside a mark. */
const LABEL_WIDTH = 72;

/**
 * Settings by how long faults go unnoticed and how often people are woken for nothing; along a line
 * where no setting wakes anybody for nothing. What it shows stands in words below it.
 */
export function SettingsPlot(props: {
  rule: Schema<"AlertSetting">;
  /** The quickest first. */
  marks: readonly Mark[];
}) {
  const { rule, marks } = props;
  const { ref: box, width } = useElementSize<HTMLDivElement>();
  const mostInVain = Math.max(...marks.map(({ inVain }) => inVain));
  const longest = Math.max(...marks.map(({ unnoticed }) => unnoticed), 1);
  const isLine = mostInVain === 0;
  const height = isLine ? 72 : 208;
  const right = Math.max(width - RIGHT, LEFT);
  const base = height - BOTTOM;
  const place = ({ inVain, unnoticed }: Mark) => {
    const share = isLine ? unnoticed / longest : inVain / mostInVain;
    const x = LEFT + share * (right - LEFT);
    return { x, y: isLine ? base : base - (unnoticed / longest) * (base - TOP) };
  };
  const front = marks.filter(({ isBest }) => isBest).map(place);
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
            : `${perWeek({ value: mostInVain, low: null, high: null })[0]} false positives per week`}
        </text>
        {!isLine && (
          <polyline
            className={styles.front}
            points={front.map(({ x, y }) => `${x},${y}`).join(" ")}
          />
        )}
        {marks.map((mark) => {
          const { x, y } = place(mark);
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
