import * as z from "zod";
import type { JsonObject } from "./json-file";
import { flag, list, number, type Override, parse, text } from "./schema";

const style = z.object({
  bars: flag,
  lines: flag,
  points: flag,
  dashes: flag,
  steppedLine: flag,
  fill: number,
  linewidth: number,
  pointradius: number,
  nullPointMode: text,
  stack: z.union([z.boolean(), z.string()]).optional(),
});

const axis = z.object({
  format: text,
  label: text,
  show: flag,
  logBase: number,
  min: number,
  max: number,
  decimals: number,
});

const threshold = z.object({
  op: text,
  value: number,
  colorMode: text,
  fill: flag,
  line: flag,
  fillColor: text,
  lineColor: text,
});

const graph = style.extend({
  percentage: flag,
  decimals: number,
  xaxis: z.object({ mode: text }).optional(),
  yaxes: list(axis),
  y_formats: list(text),
  thresholds: list(threshold),
  aliasColors: z.record(z.string(), z.string()).catch({}),
  seriesOverrides: list(
    style.extend({
      alias: text,
      color: text,
      yaxis: number,
      transform: text,
      fillBelowTo: text,
      legend: flag,
      hiddenSeries: flag,
    }),
  ),
  legend: z.record(z.string(), z.unknown()).catch({}),
  tooltip: z.object({ shared: flag, sort: number }).prefault({}),
});
type Graph = z.output<typeof graph>;

const LEGEND_VALUES = { min: "min", max: "max", avg: "mean", current: "lastNotNull", total: "sum" };

/** Converts a legacy graph panel to the settings of a time series panel. */
export function migrateGraph(json: JsonObject, jsonPath: string): JsonObject {
  const old = parse(graph, json, jsonPath);
  const mode = old.xaxis?.mode ?? "time";
  if (mode !== "time") {
    throw new Error(`Graph panels with the X-axis mode "${mode}" are not supported.`);
  }
  const { legend } = old;
  const calcs = Object.entries(LEGEND_VALUES).filter(([name]) => legend.values && legend[name]);
  const left = axisConfig(old, 0);
  const thresholds = old.thresholds.filter(({ value }) => value !== undefined);
  return {
    type: "timeseries",
    fieldConfig: {
      defaults: {
        ...left,
        nullValueMode: old.nullPointMode,
        thresholds: { steps: thresholdSteps(thresholds) },
        custom: {
          ...left.custom,
          ...styleConfig({ fill: 1, points: false, ...old }, old.percentage),
          thresholdsStyle: { mode: thresholdsMode(thresholds) },
        },
      },
      overrides: [
        ...Object.entries(old.aliasColors).map(([alias, color]) =>
          overrideFor(alias, { color: fixedColor(color) }),
        ),
        ...old.seriesOverrides.flatMap((each) => (each.alias ? seriesOverride(each, old) : [])),
      ],
    },
    options: {
      legend: {
        showLegend: legend.show ?? true,
        displayMode: legend.alignAsTable ? "table" : "list",
        placement: legend.rightSide ? "right" : "bottom",
        calcs: calcs.map(([, calc]) => calc),
        sortBy: calcs.find(([name]) => name === legend.sort)?.[1],
        sortDesc: legend.sortDesc,
      },
      tooltip: {
        mode: old.tooltip.shared === false ? "single" : "multi",
        sort: ["none", "asc", "desc"][old.tooltip.sort ?? 0],
      },
    },
  };
}

function axisConfig(old: Graph, index: 0 | 1) {
  const { format, label, show, logBase = 1, min, max, decimals } = old.yaxes[index] ?? {};
  return {
    unit: format ?? old.y_formats[index] ?? "short",
    min,
    max,
    decimals: decimals ?? old.decimals,
    custom: {
      axisPlacement: show === false ? "hidden" : index === 0 ? "left" : "right",
      axisLabel: label,
      scaleDistribution: logBase > 1 ? { type: "log", log: logBase } : { type: "linear" },
    },
  };
}

/** Has only the settings that `old` specifies, so that it also serves as an override. */
function styleConfig(old: z.output<typeof style>, isPercentage: boolean | undefined): JsonObject {
  const { bars, lines, points, dashes, steppedLine, fill, pointradius, nullPointMode, stack } = old;
  const mode = isPercentage ? "percent" : "normal";
  return {
    ...(lines !== undefined && { drawStyle: lines ? "line" : "points" }),
    ...(fill !== undefined && { fillOpacity: fill * 10 }),
    ...(bars && { drawStyle: "bars", fillOpacity: 100 }),
    ...(points !== undefined && { showPoints: points ? "always" : "never" }),
    ...(pointradius !== undefined && { pointSize: 2 + 2 * pointradius }),
    ...(old.linewidth !== undefined && { lineWidth: old.linewidth }),
    ...(dashes !== undefined && { lineStyle: { fill: dashes ? "dash" : "solid" } }),
    ...(steppedLine !== undefined && { lineInterpolation: steppedLine ? "stepAfter" : "linear" }),
    ...(nullPointMode !== undefined && { spanNulls: nullPointMode === "connected" }),
    ...(stack !== undefined && {
      stacking: { mode: stack ? mode : "none", group: stack === true ? "A" : stack },
    }),
  };
}

function seriesOverride(series: Graph["seriesOverrides"][number], old: Graph): Override {
  const { custom: axisCustom = {}, ...axisStandard } = series.yaxis === 2 ? axisConfig(old, 1) : {};
  const isHidden = series.hiddenSeries ?? false;
  return overrideFor(
    series.alias ?? "",
    { ...axisStandard, ...(series.color && { color: fixedColor(series.color) }) },
    {
      ...axisCustom,
      ...styleConfig(series, old.percentage),
      ...(series.transform && { transform: series.transform }),
      ...(series.fillBelowTo && { fillBelowTo: series.fillBelowTo }),
      ...((series.legend === false || isHidden) && {
        hideFrom: { legend: series.legend === false, viz: isHidden },
      }),
    },
  );
}

/** An override for the fields with a name, or with names that match `/pattern/`. */
export function overrideFor(name: string, standard: JsonObject, custom: JsonObject = {}): Override {
  return {
    matcher: { id: /^\/.*\/[gim]*$/.test(name) ? "byRegexp" : "byName", options: name },
    properties: [
      ...Object.entries(standard).map(([id, value]) => ({ id, value })),
      ...Object.entries(custom).map(([id, value]) => ({ id: `custom.${id}`, value })),
    ],
  };
}

function fixedColor(color: string) {
  return { mode: "fixed", fixedColor: color };
}

function thresholdsMode(thresholds: Graph["thresholds"]): string {
  const hasArea = thresholds.some(({ fill }) => fill);
  const hasLine = thresholds.some(({ line }) => line);
  return hasArea ? (hasLine ? "line+area" : "area") : hasLine ? "line" : "off";
}

/** A legacy threshold colors the values above (`gt`) or below (`lt`) it; a step, those above it. */
function thresholdSteps(thresholds: Graph["thresholds"]) {
  const sorted = thresholds.toSorted((a, b) => (a.value ?? 0) - (b.value ?? 0));
  const colorOf = (each: Graph["thresholds"][number] | undefined) =>
    each === undefined
      ? "transparent"
      : each.colorMode === "custom"
        ? (each.lineColor ?? each.fillColor)
        : ({ warning: "orange", ok: "green" }[each.colorMode ?? ""] ?? "red");
  const colorBelow = (first: number) => colorOf(sorted.slice(first).find(({ op }) => op === "lt"));
  return [
    { color: colorBelow(0) },
    ...sorted.map((each, i) => ({
      value: each.value,
      color: each.op === "lt" ? colorBelow(i + 1) : colorOf(each),
    })),
  ];
}
