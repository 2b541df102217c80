import { useElementSize } from "@mantine/hooks";
import { useMemo, useState } from "react";
import { plural } from "../../base/plural";
import { duration, type Seconds, stopwatch } from "../../base/time";
import { type Span, timeScale } from "../../base/time-scale";
import { type Arrow, arrowPath, type Line, lineAt, linesOf, processesOf } from "./lamport";
import styles from "./lamport-diagram.module.css";

/** The preferred height, divided among the processes. */
const HEIGHT = 280;
const MIN_ROW = 24;
const MAX_ROW = 56;
const TOP = 28;
const NAMES_WIDTH = 72;
const TICKS = 5;

/** A space-time diagram with a line per process and an arrow per message. */
export function LamportDiagram(props: {
  arrows: readonly Arrow[];
  span: Span;
  at: Seconds;
  colors: ReadonlyMap<string, string>;
  seek: (at: Seconds) => void;
}) {
  const { arrows, at, colors, seek } = props;
  const [from, to] = props.span;
  const { ref, width } = useElementSize<HTMLDivElement>();
  const [chosen, setChosen] = useState<string>();
  const [hovered, setHovered] = useState<Line>();
  const scale = useMemo(
    () => timeScale([from, to], Math.max(width - NAMES_WIDTH, 0)),
    [from, to, width],
  );
  const processes = useMemo(() => processesOf(arrows), [arrows]);
  const row = Math.min(Math.max(HEIGHT / processes.length, MIN_ROW), MAX_ROW);
  const lines = useMemo(() => {
    const y = new Map(processes.map((name, i) => [name, TOP + i * row]));
    return linesOf(
      arrows.filter(
        (arrow) =>
          arrow.sent <= to &&
          (arrow.arrived ?? arrow.sent) >= from &&
          (chosen === undefined || arrow.from === chosen || arrow.to === chosen),
      ),
      scale,
      y,
    );
  }, [arrows, processes, row, scale, from, to, chosen]);
  const lost = lines.filter(({ arrow }) => arrow.arrived === undefined);
  const height = TOP + (processes.length - 1) * row + MIN_ROW / 2;
  return (
    <div ref={ref} className={styles.diagram}>
      <p className={styles.note} aria-live="polite">
        {hovered ? describe(hovered.arrow) : hint(lines.length - lost.length, lost.length, chosen)}
      </p>
      <div className={styles.names}>
        {processes.map((name, i) => (
          <button
            key={name}
            type="button"
            style={{ top: TOP + i * row - 9 }}
            aria-pressed={name === chosen}
            title="Show only this node's messages"
            onClick={() => {
              setChosen(name === chosen ? undefined : name);
            }}
          >
            {name}
          </button>
        ))}
      </div>
      <svg
        width={scale.width}
        height={height}
        role="img"
        aria-label={`Messages between ${processes.length} processes`}
        onPointerMove={(event) => {
          const box = event.currentTarget.getBoundingClientRect();
          setHovered(lineAt(lines, event.clientX - box.left, event.clientY - box.top));
        }}
        onPointerLeave={() => {
          setHovered(undefined);
        }}
        onClick={(event) => {
          seek(scale.at(event.clientX - event.currentTarget.getBoundingClientRect().left));
        }}
      >
        {Array.from({ length: TICKS }, (_, i) => from + (i * (to - from)) / TICKS).map((tick) => (
          <g key={tick} transform={`translate(${scale.x(tick)} 0)`}>
            <path className={styles.tick} d={`M0 0V${height}`} />
            <text x={4} y={10}>
              {stopwatch(tick, to - from < 1 ? 2 : 1)}
            </text>
          </g>
        ))}
        {processes.map((name, i) => (
          <path key={name} className={styles.process} d={`M0 ${TOP + i * row}H${scale.width}`} />
        ))}
        {[...colors].map(([family, color]) => (
          <path
            key={family}
            className={styles.arrow}
            stroke={color}
            d={arrowPath(
              lines.filter(({ arrow }) => arrow.family === family && arrow.arrived !== undefined),
            )}
          />
        ))}
        <path className={styles.lost} d={arrowPath(lost)} />
        {hovered && <path className={styles.read} d={arrowPath([hovered])} />}
        <path className={styles.playhead} d={`M${scale.x(at)} 0V${height}`} />
      </svg>
    </div>
  );
}

function describe({ from, to, kind, sent, arrived, reason }: Arrow): string {
  const what = `${stopwatch(sent, 3)} ${from} → ${to}: ${kind}`;
  return arrived === undefined
    ? `${what}, lost: ${reason ?? ""}`
    : `${what}, delivered in ${duration(arrived - sent)}`;
}

function hint(arrived: number, lost: number, chosen: string | undefined): string {
  const suffix = chosen === undefined ? "" : ` to or from ${chosen}`;
  return `${plural(arrived, "message")}${suffix} delivered, ${lost} lost. Hover over one for details.`;
}
