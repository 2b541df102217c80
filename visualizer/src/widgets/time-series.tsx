import "uplot/dist/uPlot.min.css";
import { useComputedColorScheme } from "@mantine/core";
import { useElementSize } from "@mantine/hooks";
import { use, useEffect, useEffectEvent, useRef, useState } from "react";
import uPlot from "uplot";
import { readColors, SERIES, seriesColor } from "../base/palette";
import { quantity } from "../base/quantity";
import { type Seconds, stopwatch } from "../base/time";
import { type Span, STEPS } from "../base/time-scale";
import { ChartFlags, drawMarkers, type Flag, type Marker, StepMarkers } from "./chart-markers";
import { compactAxis } from "./chart-scale";
import styles from "./time-series.module.css";

export interface Line {
  readonly name: string;
  /** One per timestamp; null for a gap. */
  readonly values: readonly (number | null)[];
  /** Thresholds are dashed, and come after all other lines. */
  readonly isThreshold?: boolean;
}

/** The name of a color in page.css. */
export type Tone = "accent" | "alert" | "page";

const LABEL_WIDTH = 64;
const COMPACT_LABEL_WIDTH = 48;
const CHARACTER_WIDTH = 6.5;
const WHOLE_STEPS = Array.from({ length: 16 }, (_, i) => [1, 2, 5].map((n) => n * 10 ** i)).flat();

/** A chart over virtual time that fills its container. All charts share one cursor. */
export function TimeSeries(props: {
  label: string;
  at: readonly Seconds[];
  lines: readonly Line[];
  window: Span;
  unit: string;
  markers?: readonly Marker[];
  /** For little room: about three labels on each axis, and no legend. */
  isCompact?: boolean;
  /** The color of a compact chart with one line. */
  tone?: Tone | undefined;
  onChoose?: (at: Seconds) => void;
  /** Gets the index of the sample at the shared cursor, or undefined when the cursor leaves. */
  onPoint?: (index: number | undefined) => void;
}) {
  const { at, lines, unit, markers, isCompact = false, tone = "accent" } = props;
  const steps = use(StepMarkers);
  // Only a sandbox with history has data before its start.
  const from = Math.max(props.window[0], Math.min(at[0] ?? 0, 0));
  const to = props.window[1];
  const { ref: box, width, height } = useElementSize<HTMLDivElement>();
  const container = useRef<HTMLDivElement>(null);
  const legend = useRef<HTMLDivElement>(null);
  const chart = useRef<uPlot>(null);
  const [flags, setFlags] = useState<readonly Flag[]>([]);
  const scheme = useComputedColorScheme();
  const names = JSON.stringify(lines.map((line) => line.name));
  const hasSteps = steps.length > 0;
  const measuredCount = lines.filter((line) => !line.isThreshold).length;

  const choose = useEffectEvent((plot: uPlot) => {
    const { left } = plot.cursor;
    if (left !== undefined && left >= 0) {
      props.onChoose?.(plot.posToVal(left, "x"));
    }
  });
  const point = useEffectEvent((plot: uPlot) => {
    props.onPoint?.(plot.cursor.idx ?? undefined);
  });
  const mark = useEffectEvent((plot: uPlot) => {
    if (markers || steps.length > 0) {
      setFlags(drawMarkers(plot, [...steps, ...(markers ?? [])]));
    }
  });
  const fill = useEffectEvent((plot: uPlot) => {
    plot.batch(() => {
      plot.setData([[...at], ...lines.map((line) => [...line.values])], false);
      plot.setScale("x", { min: from, max: to });
    });
    showLast(plot);
  });

  useEffect(() => {
    const target = container.current;
    if (!target) {
      return undefined;
    }
    const series = seriesOptions(target, JSON.parse(names) as string[], measuredCount, unit);
    const settings = options(target, series, unit, legend.current);
    if (isCompact) {
      makeCompact(settings, unit, hasSteps);
      if (measuredCount === 1) {
        Object.assign(series[0] ?? {}, areaOptions(readColors(target, [tone])[tone]));
      }
    }
    const plot = new uPlot(settings, [[]], target);
    plot.hooks.draw = [
      (drawn) => {
        mark(drawn);
      },
    ];
    plot.hooks.setCursor?.push((moved) => {
      point(moved);
    });
    const onClick = () => {
      choose(plot);
    };
    plot.over.addEventListener("click", onClick);
    fill(plot);
    chart.current = plot;
    return () => {
      plot.destroy();
      chart.current = null;
    };
  }, [names, measuredCount, unit, scheme, isCompact, hasSteps, tone]);

  // Also runs after the previous effect recreates the chart.
  useEffect(() => {
    chart.current?.setSize({ width, height });
  }, [width, height, names, measuredCount, unit, scheme, isCompact, hasSteps, tone]);

  useEffect(() => {
    if (chart.current) {
      fill(chart.current);
    }
  }, [at, lines, markers, steps, from, to]);

  return (
    <figure className={styles.chart} aria-label={props.label} data-compact={isCompact || undefined}>
      <div ref={box} className={styles.plot}>
        <div ref={container} />
        <ChartFlags flags={flags} />
      </div>
      {!isCompact && <div ref={legend} className={styles.legend} tabIndex={0} />}
    </figure>
  );
}

function options(
  element: Element,
  series: readonly uPlot.Series[],
  unit: string,
  legend: HTMLElement | null,
): uPlot.Options {
  const colors = readColors(element, ["dim", "grid", "text-caption", "sans"]);
  const font = `${colors["text-caption"]} ${colors.sans}`;
  const axis = {
    stroke: colors.dim,
    font,
    grid: { stroke: colors.grid, width: 1 },
    ticks: { show: false },
  };
  return {
    width: 1,
    height: 1,
    scales: { x: { time: false }, y: { range: (_, min, max) => yRange(min, max) } },
    axes: [
      {
        ...axis,
        size: 24,
        space: 80,
        incrs: [...STEPS],
        values: (_, all) => all.map((x) => stopwatch(x, 0)),
      },
      {
        ...axis,
        size: LABEL_WIDTH,
        space: 36,
        ...(unit === "count" && { incrs: WHOLE_STEPS }),
        values: (_, all) => all.map((y) => quantity(y, unit)),
      },
    ],
    cursor: { y: false, drag: { x: false }, sync: { key: "skew" } },
    legend: { mount: (_, table) => legend?.replaceChildren(table) },
    hooks: {
      setCursor: [
        (plot) => {
          if ((plot.cursor.left ?? -1) < 0) {
            showLast(plot);
          }
        },
      ],
    },
    series: [
      { label: "time", value: (_, x: number | null) => (x === null ? "" : stopwatch(x, 0)) },
      ...series,
    ],
  };
}

/** @param hasFlags leaves room above the plot for the flags of steps */
function makeCompact(settings: uPlot.Options, unit: string, hasFlags: boolean): void {
  const [x, y] = settings.axes ?? [];
  let ticks: number[] = [];
  const range: uPlot.Range.Function = (_, min: number | null, max: number | null) => {
    const axis = compactAxis([min ?? 0, max ?? 0], unit);
    ticks = axis.ticks;
    return [...axis.range];
  };
  settings.padding = [hasFlags ? 20 : 8, 16, 0, 0];
  settings.legend = { show: false };
  settings.scales = { ...settings.scales, y: { range } };
  settings.axes = [
    {
      ...x,
      size: 18,
      gap: 5,
      grid: { show: false },
      space: (_plot, _axis, _min, _max, width) => Math.max(width / 4, 34),
    },
    {
      ...y,
      space: 1,
      gap: 8,
      // A very low plot has room only for the labels at its ends.
      splits: ({ bbox }) =>
        bbox.height / uPlot.pxRatio >= 14 * (ticks.length - 1)
          ? ticks
          : ticks.filter((_, i) => i === 0 || i === ticks.length - 1),
      size: (_, labels: string[] | null) =>
        Math.max(
          COMPACT_LABEL_WIDTH,
          ...(labels ?? []).map((label) => Math.ceil(CHARACTER_WIDTH * label.length) + 14),
        ),
    },
  ];
}

/** @param measuredCount the number of lines before the thresholds */
function seriesOptions(
  element: Element,
  names: readonly string[],
  measuredCount: number,
  unit: string,
): uPlot.Series[] {
  const threshold = {
    stroke: readColors(element, ["page"]).page,
    dash: [4, 4],
    points: { show: false },
  };
  return names.map((label, i) => ({
    label,
    stroke: seriesColor(i),
    width: 1.5,
    // Dashes distinguish series once colors repeat.
    ...(i >= SERIES.length ? { dash: [6, 3] } : {}),
    points: { size: 3, fill: seriesColor(i) },
    value: (_: uPlot, y: number | null) => quantity(y, unit),
    ...(i >= measuredCount ? threshold : {}),
  }));
}

/** A line above a faint area of its color, which must have six hexadecimal digits. */
function areaOptions(color: string): uPlot.Series {
  return { stroke: color, fill: `${color}22`, points: { size: 3, stroke: color, fill: color } };
}

/** Includes zero and adds 10 % padding. */
function yRange(min: number | null, max: number | null): uPlot.Range.MinMax {
  const low = Math.min(min ?? 0, 0);
  const high = Math.max(max ?? 0, 0);
  const padding = high === low ? 1 : (high - low) * 0.1;
  return [low < 0 ? low - padding : 0, high + padding];
}

/** Shows the latest values in the legend. */
function showLast(plot: uPlot): void {
  plot.setLegend({ idx: plot.data[0].length - 1 }, false);
}
