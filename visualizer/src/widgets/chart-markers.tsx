import { createContext } from "react";
import uPlot from "uplot";
import { readColors } from "../base/palette";
import { type Seconds, stopwatch } from "../base/time";
import styles from "./chart-markers.module.css";
import { TipButton } from "./tip-button";

/** A change that a chart marks with a vertical line. */
export interface Marker {
  readonly at: Seconds;
  readonly label: string;
  /** Its number in a list of steps, which its flag shows. */
  readonly step?: number;
}

/** The steps of the incident that a sandbox plays, which every chart marks. */
export const StepMarkers = createContext<readonly Marker[]>([]);

/** The handle of the markers that are too close to have one each. */
export interface Flag {
  readonly left: number;
  readonly markers: Marker[];
}

const FLAG_WIDTH = 24;

/** Draws the lines of the visible markers, and returns where their flags belong. */
export function drawMarkers(plot: uPlot, markers: readonly Marker[]): Flag[] {
  const { ctx, bbox } = plot;
  const flags: Flag[] = [];
  ctx.save();
  ctx.fillStyle = readColors(plot.root, ["dim"]).dim;
  ctx.globalAlpha = 0.35;
  for (const marker of markers.toSorted((a, b) => a.at - b.at)) {
    const x = Math.round(plot.valToPos(marker.at, "x", true));
    if (x >= bbox.left && x <= bbox.left + bbox.width) {
      ctx.fillRect(x, bbox.top, uPlot.pxRatio, bbox.height);
      const left = x / uPlot.pxRatio;
      const last = flags.at(-1);
      if (last && left - last.left < FLAG_WIDTH) {
        last.markers.push(marker);
      } else {
        flags.push({ left, markers: [marker] });
      }
    }
  }
  ctx.restore();
  return flags;
}

/** Flags above a plot, which name their changes on hover or focus. */
export function ChartFlags(props: { flags: readonly Flag[] }) {
  return props.flags.map(({ left, markers }, i) => (
    <TipButton
      key={i}
      className={styles.flag}
      style={{ left, width: FLAG_WIDTH }}
      aria-label={`Changes at ${markers.map(({ at }) => stopwatch(at, 0)).join(", ")}`}
      tip={
        <span className={styles.changes}>
          {markers.map(({ at, label }) => `${stopwatch(at, 0)} ${label}`).join("\n")}
        </span>
      }
    >
      <FlagSymbol markers={markers} />
    </TipButton>
  ));
}

function FlagSymbol({ markers }: { markers: readonly Marker[] }) {
  const [first, second] = markers.flatMap(({ step }) => step ?? []);
  return first === undefined ? (
    "▼"
  ) : (
    <span className={styles.step}>
      {first}
      {second !== undefined && "+"}
    </span>
  );
}
