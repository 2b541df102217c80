import * as z from "zod";
import { isObject, type JsonObject } from "./json-file";
import { migrateGraph, overrideFor } from "./legacy-graph";
import { flag, list, number, parse, text } from "./schema";

/** Converts a panel of an earlier Grafana version; returns others unchanged. */
export function migratePanel(json: JsonObject, jsonPath: string): JsonObject {
  switch (json.type) {
    case "graph":
      return { ...json, ...migrateGraph(json, jsonPath) };
    case "singlestat":
    case "grafana-singlestat-panel":
      return { ...json, ...migrateSinglestat(json, jsonPath) };
    case "table-old":
    case "table":
      return json.styles || json.type === "table-old"
        ? { ...json, ...migrateTable(json, jsonPath) }
        : json;
    case "text":
      return { options: { mode: json.mode, content: json.content }, ...json };
    default:
      return { ...json, ...migrateFieldOptions(json.options) };
  }
}

const REDUCERS: Readonly<Record<string, string>> = {
  avg: "mean",
  current: "lastNotNull",
  first: "firstNotNull",
  total: "sum",
};
const reducer = (name: string) => REDUCERS[name] ?? name;

const mapped = z.object({
  mappingType: number,
  valueMaps: list(z.object({ value: text, text })),
  rangeMaps: list(z.object({ from: text, to: text, text })),
  colors: list(z.string()),
  thresholds: z.union([z.string().transform((all) => all.split(",")), z.array(text)]).default([]),
  decimals: number,
});

/** The settings that singlestat panels and legacy table columns have in common. */
function mappedConfig(old: z.output<typeof mapped>) {
  const limits = old.thresholds
    .map((each) => Number.parseFloat(each ?? ""))
    .filter(Number.isFinite);
  return {
    decimals: old.decimals,
    mappings:
      old.mappingType === 2
        ? old.rangeMaps.map((each) => ({ ...each, type: 2 }))
        : old.valueMaps.map((each) => ({ ...each, type: 1 })),
    thresholds: {
      steps: [undefined, ...limits].map((value, i) => ({
        value,
        color: old.colors[i] ?? old.colors.at(-1) ?? "green",
      })),
    },
  };
}

const singlestat = mapped.extend({
  format: text,
  valueName: text.catch(undefined),
  tableColumn: text,
  prefix: text,
  postfix: text,
  colorValue: flag,
  colorBackground: flag,
  sparkline: z.object({ show: flag }).prefault({}),
  gauge: z
    .object({ show: flag, minValue: number, maxValue: number, thresholdMarkers: flag })
    .prefault({}),
});

function migrateSinglestat(json: JsonObject, jsonPath: string): JsonObject {
  const old = parse(singlestat, json, jsonPath);
  const { gauge, valueName = "avg" } = old;
  return {
    type: gauge.show ? "gauge" : "stat",
    fieldConfig: {
      defaults: {
        ...mappedConfig(old),
        ...(gauge.show && { min: gauge.minValue ?? 0, max: gauge.maxValue ?? 100 }),
        unit: old.format,
        custom: { prefix: old.prefix, suffix: old.postfix },
      },
    },
    options: {
      reduceOptions: {
        calcs: [["name", "last_time"].includes(valueName) ? "lastNotNull" : reducer(valueName)],
        fields: valueName === "last_time" ? "Time" : old.tableColumn,
      },
      textMode: valueName === "name" ? "name" : "auto",
      colorMode: old.colorBackground ? "background" : old.colorValue ? "value" : "none",
      graphMode: old.sparkline.show ? "area" : "none",
      showThresholdMarkers: gauge.thresholdMarkers,
    },
  };
}

const table = z.object({
  transform: text,
  transformations: list(z.unknown()),
  columns: list(z.object({ value: text })),
  styles: list(
    mapped.extend({ pattern: text, alias: text, type: text, unit: text, colorMode: text }),
  ),
});

const TABLE_TRANSFORMS: Readonly<Record<string, string>> = {
  table: "merge",
  timeseries_to_rows: "seriesToRows",
  timeseries_to_columns: "joinByField",
  timeseries_aggregations: "reduce",
};

function migrateTable(json: JsonObject, jsonPath: string): JsonObject {
  const old = parse(table, json, jsonPath);
  const transform = old.transform ?? "table";
  const id = TABLE_TRANSFORMS[transform] ?? transform;
  const reducers = old.columns.map(({ value = "" }) => reducer(value));
  // The first matching style applied, whereas the last matching override does.
  const overrides = old.styles.toReversed().flatMap((style) => {
    const { pattern, type, colorMode } = style;
    const cell = colorMode === "value" ? "color-text" : colorMode ? "color-background" : "auto";
    const standard = { ...mappedConfig(style), unit: type === "number" ? style.unit : "string" };
    return pattern
      ? overrideFor(
          pattern,
          { ...standard, ...(style.alias && { displayName: style.alias }) },
          { hidden: type === "hidden", cellOptions: { type: cell } },
        )
      : [];
  });
  return {
    type: "table",
    transformations: [...old.transformations, { id, options: id === "reduce" ? { reducers } : {} }],
    fieldConfig: { overrides },
    options: {},
  };
}

/** Grafana 6 kept the field configuration of stat and gauge panels in their options. */
function migrateFieldOptions(options: unknown): JsonObject {
  if (!isObject(options) || !isObject(options.fieldOptions) || options.reduceOptions) {
    return {};
  }
  const { defaults, overrides, thresholds, mappings, ...reduceOptions } = options.fieldOptions;
  return {
    fieldConfig: {
      defaults: { thresholds, mappings, ...(isObject(defaults) && defaults) },
      overrides,
    },
    options: { ...options, reduceOptions },
  };
}
