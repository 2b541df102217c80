import { useComputedColorScheme } from "@mantine/core";
import { useElementSize } from "@mantine/hooks";
import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import { heatColor } from "../base/palette";
import { type Seconds, stopwatch } from "../base/time";
import { prepareCanvas } from "./canvas";
import styles from "./heatmap.module.css";
import { TimeAxis } from "./time-axis";

export interface HeatRow {
  readonly name: string;
  /** One per timestamp; null if unknown. */
  readonly values: readonly (number | null)[];
}

interface Cell {
  readonly row: number;
  readonly column: number;
}

/** Must match heatmap.module.css. */
const ROW_HEIGHT = 20;

/** A heatmap over virtual time. Arrow keys move between cells. */
export function Heatmap(props: {
  label: string;
  at: readonly Seconds[];
  rows: readonly HeatRow[];
  /** Maps a value to an intensity from 0 (healthy) to 1. */
  shade: (value: number) => number;
  text: (value: number | null) => string;
  /** Called with the time selected by a click or Enter. */
  onChoose?: (at: Seconds) => void;
}) {
  const { at, rows, shade, text } = props;
  const { ref: box, width } = useElementSize<HTMLDivElement>();
  const canvas = useRef<HTMLCanvasElement>(null);
  const scheme = useComputedColorScheme();
  const [cursor, setCursor] = useState<Cell>();
  const cellWidth = width / Math.max(at.length, 1);

  useEffect(() => {
    const context = prepareCanvas(canvas.current, width, rows.length * ROW_HEIGHT);
    rows.forEach((row, y) => {
      row.values.forEach((value, x) => {
        if (context && value !== null) {
          context.fillStyle = heatColor(shade(value), scheme);
          // Whole pixels leave no seams.
          const left = Math.round(x * cellWidth);
          const right = Math.round((x + 1) * cellWidth);
          context.fillRect(left, y * ROW_HEIGHT, right - left, ROW_HEIGHT - 1);
        }
      });
    });
  }, [rows, shade, cellWidth, width, scheme]);

  const choose = () => {
    const time = cursor && at[cursor.column];
    if (time !== undefined) {
      props.onChoose?.(time);
    }
  };
  const move = (event: KeyboardEvent) => {
    if (event.key === "Enter") {
      choose();
    }
    const step = STEPS[event.key];
    if (step) {
      event.preventDefault();
      const old = cursor ?? { row: 0, column: at.length - 1 };
      setCursor({
        row: clamp(old.row + step.row, rows.length),
        column: clamp(old.column + step.column, at.length),
      });
    }
  };
  const row = cursor && rows[cursor.row];
  const time = cursor && at[cursor.column];
  const [first = 0, second = first] = at;
  // Each cell starts at its sample's time.
  const end = first + at.length * (second - first);
  return (
    <figure className={styles.heatmap} aria-label={props.label}>
      <ol className={styles.names} aria-hidden>
        {rows.map(({ name }) => (
          <li key={name} title={name}>
            {name}
          </li>
        ))}
      </ol>
      <div ref={box} className={styles.cells}>
        <canvas
          ref={canvas}
          tabIndex={0}
          role="img"
          aria-label={`${props.label}. Use the arrow keys to read values.`}
          onKeyDown={move}
          onClick={choose}
          onPointerMove={({ nativeEvent: { offsetX, offsetY } }) => {
            setCursor({
              row: clamp(Math.floor(offsetY / ROW_HEIGHT), rows.length),
              column: clamp(Math.floor(offsetX / cellWidth), at.length),
            });
          }}
          onPointerLeave={() => {
            setCursor(undefined);
          }}
        />
      </div>
      <TimeAxis span={[first, end]} format={(time) => stopwatch(time, 0)} />
      <figcaption className={styles.read} aria-live="polite">
        {row && time !== undefined ? (
          <span>
            {row.name} at {stopwatch(time, 0)}: <b>{text(row.values[cursor.column] ?? null)}</b>
          </span>
        ) : (
          "Hover over a cell for its value; click to select its time."
        )}
      </figcaption>
    </figure>
  );
}

const STEPS: Readonly<Record<string, Cell>> = {
  ArrowUp: { row: -1, column: 0 },
  ArrowDown: { row: 1, column: 0 },
  ArrowLeft: { row: 0, column: -1 },
  ArrowRight: { row: 0, column: 1 },
};

function clamp(index: number, length: number): number {
  return Math.min(Math.max(index, 0), length - 1);
}
