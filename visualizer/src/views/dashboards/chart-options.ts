import {
  type Field,
  formattedValueToString,
  getValueFormat,
  type GrafanaTheme2,
} from "@grafana/data";
import uPlot from "uplot";
import { readColors } from "../../base/palette";
import { stopwatch } from "../../base/time";
import { STEPS } from "../../base/time-scale";
import type { Line, PlottedLine } from "./chart-data";
import { translucent } from "./colors";
import { customOf } from "./field-config";
import { formatValue, thresholdSteps } from "./values";

const BINARY_UNITS = /^(bytes|bits|[kmgtp]bytes|bin[bB]ps|[KMGTP]i[bB](it)?s)$/;
const BINARY_STEPS = Array.from({ length: 64 }, (_, i) => 2 ** (i - 4));
const WHOLE_STEPS = Array.from({ length: 20 }, (_, i) => [1, 2, 5].map((n) => n * 10 ** i)).flat();
const CHARACTER_WIDTH = 6.5;

/** The uPlot options for lines over virtual time in seconds. */
export function chartOptions(
  plotted: readonly PlottedLine[],
  element: Element,
  theme: GrafanaTheme2,
): uPlot.Options {
  const { dim, line: grid } = readColors(element, ["dim", "line"]);
  const font = `11px ${getComputedStyle(element).fontFamily}`;
  const style = { stroke: dim, font, labelFont: font, ticks: { show: false }, gap: 4 };
  const lines = plotted.map(({ line }) => line);
  // The first line on each scale configures its axis.
  const leaders = lines.filter(
    (line, i) => lines.findIndex(({ scaleKey }) => scaleKey === line.scaleKey) === i,
  );
  const shown = leaders.filter(({ field }) => customOf(field).axisPlacement !== "hidden");
  return {
    width: 1,
    height: 1,
    padding: [8, null, 0, null],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, points: { show: false }, sync: { key: "dashboard" } },
    scales: {
      x: { time: false },
      ...Object.fromEntries(leaders.map(({ scaleKey, field }) => [scaleKey, scaleOf(field)])),
    },
    axes: [
      {
        ...style,
        size: 22,
        space: 60,
        grid: { stroke: grid, width: 1 },
        incrs: [...STEPS],
        values: (_, all) => all.map((x) => stopwatch(x, 0)),
      },
      ...shown.map((line, i) => ({
        ...style,
        ...axisOf(line, i),
        grid: { show: i === 0, stroke: grid, width: 1 },
      })),
    ],
    series: [{}, ...lines.map((line) => seriesOf(line, theme))],
    bands: plotted.flatMap((each, i) => bandOf(each, i, lines, theme)),
    hooks: {
      drawAxes: [
        (plot) => {
          for (const line of leaders) {
            drawThresholds(plot, line, theme);
          }
        },
      ],
    },
  };
}

function scaleOf(field: Field): uPlot.Scale {
  const { axisSoftMin, axisSoftMax, axisCenteredZero, scaleDistribution, stacking } =
    customOf(field);
  const { min, max } = field.config;
  if (stacking?.mode === "percent") {
    return { range: (_, low) => [low < 0 ? -1 : 0, 1] };
  }
  if (scaleDistribution?.type === "log") {
    const log = scaleDistribution.log === 2 ? 2 : 10;
    const positive = (value: number | null | undefined) =>
      value && value > 0 && value < Infinity ? value : undefined;
    return {
      // oxlint-disable-next-line typescript/no-unsafe-enum-assignment -- uPlot's enums exist only as types
      distr: 3,
      log,
      range: (_, low, high) =>
        uPlot.rangeLog(
          positive(min) ?? positive(low) ?? 1,
          positive(max) ?? positive(high) ?? log,
          log,
          true,
        ),
    };
  }
  const limit = (soft: number | undefined) =>
    ({ pad: 0.1, soft: soft ?? 0, mode: soft === undefined ? 3 : 1 }) as const;
  return {
    range: (_, dataMin: number | null, dataMax: number | null) => {
      const isZero = !dataMin && !dataMax;
      const padded = uPlot.rangeNum(dataMin ?? 0, isZero ? 0.9 : (dataMax ?? 0), {
        min: limit(axisSoftMin),
        max: limit(axisSoftMax),
      });
      const low = min ?? padded[0] ?? 0;
      const high = max ?? padded[1] ?? 1;
      const extent = Math.max(Math.abs(low), Math.abs(high));
      return axisCenteredZero ? [-extent, extent] : [low, high > low ? high : low + 1];
    },
  };
}

function axisOf({ field, scaleKey }: Line, index: number): uPlot.Axis {
  const { axisPlacement = "auto", axisLabel, stacking, scaleDistribution } = customOf(field);
  const isPercent = stacking?.mode === "percent";
  const isBinary =
    BINARY_UNITS.test(field.config.unit ?? "") && !isPercent && scaleDistribution?.type !== "log";
  const isWhole =
    field.config.decimals === 0 &&
    !isPercent &&
    ["none", "short"].includes(field.config.unit ?? "none");
  const format = (value: number, step: number) => {
    const decimals = Math.min(
      String(Number(step.toFixed(9))).split(".")[1]?.length ?? (step < 1 ? 9 : 0),
      9,
    );
    return isPercent
      ? formattedValueToString(getValueFormat("percentunit")(value, 0))
      : formatValue(field, value, decimals || undefined);
  };
  return {
    scale: scaleKey,
    // oxlint-disable-next-line typescript/no-unsafe-enum-assignment -- uPlot's enums exist only as types
    side: axisPlacement === "right" || (axisPlacement === "auto" && index > 0) ? 1 : 3,
    space: 28,
    ...(axisLabel && { label: axisLabel, labelSize: 16 }),
    ...(isBinary && { incrs: BINARY_STEPS }),
    ...(isWhole && { incrs: WHOLE_STEPS }),
    values: (_, ticks: (number | null)[], _axis, _space, step) =>
      ticks.map((tick) => (tick === null ? "" : format(tick, step))),
    size: (_, labels: string[] | null) =>
      12 +
      CHARACTER_WIDTH * Math.min(Math.max(2, ...(labels ?? []).map(({ length }) => length)), 20),
  };
}

function seriesOf({ field, color, scaleKey }: Line, theme: GrafanaTheme2): uPlot.Series {
  const custom = customOf(field);
  const { drawStyle = "line", fillOpacity = 0, lineStyle, showPoints = "auto", spanNulls } = custom;
  const paths = pathsOf(drawStyle, custom.lineInterpolation);
  const isDashed = lineStyle?.fill === "dash" || lineStyle?.fill === "dot";
  const hasPoints = drawStyle === "points" || showPoints === "always";
  return {
    scale: scaleKey,
    stroke: color,
    width: custom.lineWidth ?? 1,
    spanGaps: spanNulls === true,
    ...(typeof spanNulls === "number" &&
      spanNulls > 0 && {
        gaps: (plot, _series, _first, _last, gaps) =>
          gaps.filter(
            ([from, to]) =>
              1000 * (plot.posToVal(to, "x", true) - plot.posToVal(from, "x", true)) > spanNulls,
          ),
      }),
    ...(paths && { paths }),
    ...(isDashed && { dash: lineStyle.fill === "dot" ? [2, 4] : (lineStyle.dash ?? [10, 10]) }),
    ...(fillOpacity > 0 && { fill: translucent(color, fillOpacity / 100, theme) }),
    points: {
      size: custom.pointSize ?? 4,
      fill: color,
      ...(hasPoints
        ? { show: true }
        : showPoints === "never" || drawStyle === "bars"
          ? { show: false }
          : {}),
      filter: (plot, index, isShown) =>
        isShown || drawStyle === "bars" ? null : isolatedSamples(plot.data[index] ?? []),
    },
  };
}

/** Samples without neighbors, which a line cannot show. */
function isolatedSamples(values: ArrayLike<number | null | undefined>): number[] | null {
  const known = Array.from(values, (value, index) => ({ value, index })).filter(
    ({ value }) => value !== undefined,
  );
  const has = (i: number) => typeof known[i]?.value === "number";
  const isolated = known.filter((_, i) => has(i) && !has(i - 1) && !has(i + 1));
  return isolated.length > 0 ? isolated.map(({ index }) => index) : null;
}

function pathsOf(drawStyle: string, interpolation: string | undefined) {
  if (drawStyle !== "line") {
    return drawStyle === "bars" ? uPlot.paths.bars?.({ size: [0.6, 200] }) : () => null;
  }
  if (interpolation === "stepAfter" || interpolation === "stepBefore") {
    return uPlot.paths.stepped?.({ align: interpolation === "stepAfter" ? 1 : -1 });
  }
  return interpolation === "smooth" ? uPlot.paths.spline?.() : undefined;
}

/** Limits the fill of a line to the area between it and the line below it. */
function bandOf(
  { line, base, values }: PlottedLine,
  index: number,
  lines: readonly Line[],
  theme: GrafanaTheme2,
): uPlot.Band[] {
  const { fillBelowTo, fillOpacity = 0 } = customOf(line.field);
  const lower = base ?? lines.findIndex(({ name }) => name === fillBelowTo);
  if (lower < 0) {
    return [];
  }
  const opacity = base === undefined && fillOpacity === 0 ? 35 : fillOpacity;
  const isNegative = base !== undefined && (values.find(Boolean) ?? 0) < 0;
  return [
    {
      series: [index + 1, lower + 1],
      dir: isNegative ? 1 : -1,
      fill: translucent(line.color, opacity / 100, theme),
    },
  ];
}

function drawThresholds(plot: uPlot, { field, scaleKey }: Line, theme: GrafanaTheme2): void {
  const mode = customOf(field).thresholdsStyle?.mode ?? "off";
  const { min, max } = plot.scales[scaleKey] ?? {};
  if (mode === "off" || typeof min !== "number" || typeof max !== "number") {
    return;
  }
  const { ctx, bbox } = plot;
  const y = (value: number) => plot.valToPos(Math.min(Math.max(value, min), max), scaleKey, true);
  const steps = thresholdSteps(field.config, min, max, theme);
  ctx.save();
  ctx.lineWidth = 1.5 * uPlot.pxRatio;
  ctx.setLineDash(mode.includes("dashed") ? [8, 8] : []);
  steps.forEach(({ from, to, color }, i) => {
    if (mode.includes("area")) {
      ctx.fillStyle = translucent(color, 0.15, theme);
      ctx.fillRect(bbox.left, y(to), bbox.width, y(from) - y(to));
    }
    if (mode !== "area" && from >= min && from <= max) {
      // The upper limit of a colored area belongs to that area.
      ctx.strokeStyle = color === "transparent" ? (steps[i - 1]?.color ?? color) : color;
      ctx.beginPath();
      ctx.moveTo(bbox.left, y(from));
      ctx.lineTo(bbox.left + bbox.width, y(from));
      ctx.stroke();
    }
  });
  ctx.restore();
}
