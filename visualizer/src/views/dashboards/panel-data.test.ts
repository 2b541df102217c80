import { createTheme, getFieldDisplayName } from "@grafana/data";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { Problem } from "../../api/problem";
import { chartData, stack } from "./chart-data";
import { readDashboard } from "./dashboard";
import type { Prometheus } from "./data-source";
import { applyFieldConfig } from "./field-config";
import { constant } from "./interpolate";
import { limitationsOf } from "./limitations";
import { loadPanelData } from "./panel-data";
import { panelRange, panelRequest } from "./panel-request";
import type { PanelContent } from "./schema";
import { formatValue, reducedValues, valueText } from "./values";

const theme = createTheme();
const scope = new Map([["job", constant("etcd")]]);
const RANGE = { from: -800_000, to: 100_000, origin: 0, scrapeInterval: 15_000 };

/** Samples 15 seconds apart; null for a missed scrape. */
const series = (metric: object, ...values: (number | null)[]) => ({
  metric,
  values: values.flatMap((value, i) => (value === null ? [] : [[15 * i, String(value)]])),
});

const RESULTS: Record<string, object[]> = {
  size: [series({ disk: "a" }, 1024, 2048, 4096), series({ disk: "b" }, 1024, null, 1024)],
  free: [series({ disk: "a" }, 512), series({ disk: "b" }, 768)],
  up: [series({ __name__: "up", job: "etcd" }, 1, 1, 0)],
  buckets: [series({ le: "+Inf" }, 9), series({ le: "0.5" }, 7), series({ le: "0.1" }, 2)],
  idle: [series({}, NaN)],
  wide: Array.from({ length: 501 }, (_, i) => series({ i: `${i}` }, 1)),
};

const prometheus = ((_, { query = "" }) =>
  query === "("
    ? Promise.reject(new Problem(400, "unclosed left parenthesis"))
    : Promise.resolve({
        data: { resultType: "matrix", result: RESULTS[query] ?? [] },
        infos: query in RESULTS ? [] : [`unknown metric ${query}; did you mean up? (1:1)`],
      })) as Prometheus;

// Grafana's library reads these globals.
beforeAll(() => {
  vi.stubGlobal("window", {}).stubGlobal("navigator", { languages: ["en"] });
});
afterAll(() => vi.unstubAllGlobals());

function prepare(panel: object) {
  const json = {
    panels: [{ type: "timeseries", ...panel }],
    __inputs: [{ name: "LOGS", type: "datasource", pluginId: "loki" }],
  };
  const { rows, variables } = readDashboard(JSON.stringify(json));
  const content = rows[0]?.panels[0]?.content as PanelContent;
  const range = panelRange(content, scope, RANGE);
  return { content, request: panelRequest(content, { scope, variables, range, columns: 12 }) };
}

async function load(panel: object) {
  const { content, request } = prepare(panel);
  const { frames, problems } = await loadPanelData(request, prometheus);
  return {
    frames: applyFieldConfig(frames, content, scope, theme),
    problems,
    content,
    scope,
    theme,
  };
}

describe("requests", () => {
  test.for([
    [{}, {}, "15s 1m 900s", 15, 90],
    [{ interval: "1m" }, {}, "1m 75s 900s", 60, 60],
    [{}, { interval: "30s" }, "30s 2m 900s", 30, 90],
    [{}, { intervalFactor: 5 }, "75s 1m 900s", 75, 75],
    [{ maxDataPoints: 15 }, {}, "1m 75s 900s", 60, 60],
    [{ timeFrom: "1m", timeShift: "50s" }, {}, "15s 1m 60s", 15, 45],
  ] as const)("panel %j, query %j", ([panel, target, expr, step, end]) => {
    const targets = [{ expr: "$__interval $__rate_interval $__range", ...target }];
    expect(prepare({ ...panel, targets }).request.queries).toMatchObject([
      { expr, end: end * 1000, range: { start: 0, step: step * 1000 } },
    ]);
  });

  test("an instant query runs at the cursor, and a hidden one does not run", () => {
    const targets = [
      { expr: "a", hide: true },
      { expr: "b", instant: true },
    ];
    expect(prepare({ targets }).request.queries).toMatchObject([
      { refId: "B", end: 100_000, range: undefined },
    ]);
  });
});

describe("problems", () => {
  test("explains each query that returns no data", async () => {
    const { problems } = await load({
      targets: [
        ...["up", "nope", "nope", "(", "idle", "wide"].map((expr) => ({ expr })),
        { expr: "up", datasource: "${LOGS}" },
        { datasource: { type: "__expr__" } },
        { rawSql: "select 1" },
      ],
    });
    expect(problems).toEqual([
      'Query G: the data source "loki" is not supported',
      "Query H: server-side expressions are not supported",
      "Query I: not a PromQL query; only Prometheus is supported",
      "Queries B, C: unknown metric nope",
      "Query D: unclosed left parenthesis",
      "Query E: all values are NaN, as from 0 / 0 or an idle histogram",
      "Query F: only the first 500 series are used; narrow the query",
    ]);
  });

  test("an unsupported transformation prevents drawing, unless it is disabled", async () => {
    const panel = (disabled: boolean) => ({
      targets: [{ expr: "up" }],
      transformations: [{ id: "regression", disabled }],
    });
    await expect(load(panel(false))).rejects.toThrow('"regression" is not supported');
    expect((await load(panel(true))).frames).toHaveLength(1);
  });

  test("a threshold without a number is an error, not a color for all values", async () => {
    const thresholds = { steps: [{ color: "green" }, { color: "red", value: "n/a" }] };
    await expect(
      load({ targets: [{ expr: "up" }], fieldConfig: { defaults: { thresholds } } }),
    ).rejects.toThrow("thresholds.steps: each step after the first needs a number");
  });

  test("settings that are not applied are listed", () => {
    const fieldConfig = {
      defaults: { custom: { scaleDistribution: { type: "symlog" } } },
      overrides: [{ matcher: { id: "byMood" } }],
    };
    expect(limitationsOf(prepare({ fieldConfig }).content)).toEqual([
      "The symlog scale is not supported",
      'The override matcher "byMood" is not supported',
    ]);
  });
});

describe("values", () => {
  test("a table joins its queries, calculates a column and formats it", async () => {
    const { frames } = await load({
      type: "table",
      targets: ["size", "free"].map((expr) => ({ expr, format: "table" })),
      transformations: [
        {
          id: "groupBy",
          options: {
            fields: {
              disk: { operation: "groupby" },
              "Value #A": { operation: "aggregate", aggregations: ["max"] },
              "Value #B": { operation: "aggregate", aggregations: ["max"] },
            },
          },
        },
        { id: "seriesToColumns", options: { byField: "disk" } },
        {
          id: "calculateField",
          options: {
            mode: "binary",
            alias: "Free",
            binary: { left: "Value #B (max)", operator: "/", right: "Value #A (max)" },
          },
        },
        {
          id: "organize",
          options: {
            excludeByName: { "Value #B (max)": true },
            renameByName: { "Value #A (max)": "$job" },
          },
        },
      ],
      fieldConfig: {
        defaults: { unit: "bytes" },
        overrides: [
          {
            matcher: { id: "byName", options: "Free" },
            properties: [
              { id: "unit", value: "percentunit" },
              { id: "decimals", value: 1 },
            ],
          },
        ],
      },
    });
    const columns = frames[0]?.fields.map((field) => [
      getFieldDisplayName(field, frames[0]),
      ...field.values.map((value) => formatValue(field, value)),
    ]);
    expect(columns).toEqual([
      ["disk", "a", "b"],
      ["etcd", "4 KiB", "1 KiB"],
      ["Free", "12.5%", "75.0%"],
    ]);
  });

  test("a stat applies mappings, thresholds and a display name", async () => {
    const defaults = {
      displayName: "${__field.labels.job} in $job",
      mappings: [{ type: "value", options: { 0: { text: "Down" } } }],
      thresholds: {
        steps: [
          { color: "#ff0000", value: null },
          { color: "#00ff00", value: 1 },
        ],
      },
    };
    const [value] = reducedValues(
      await load({ type: "stat", targets: [{ expr: "up" }], fieldConfig: { defaults } }),
    );
    expect(value?.display).toMatchObject({ title: "etcd in etcd", text: "Down", color: "#ff0000" });
  });

  test("a singlestat keeps its reducer, suffix, thresholds and value maps", async () => {
    const panel = {
      type: "singlestat",
      targets: [{ expr: "up" }],
      thresholds: "0.5,2",
      colors: ["#000001", "#000002", "#000003"],
    };
    const [mean] = reducedValues(await load({ ...panel, decimals: 2, postfix: " up" }));
    const [last] = reducedValues(
      await load({ ...panel, valueName: "current", valueMaps: [{ value: "0", text: "No" }] }),
    );
    expect([mean, last].map((each) => each && [valueText(each), each.display.color])).toEqual([
      ["0.67 up", "#000002"],
      ["No", "#000001"],
    ]);
  });

  test("the heatmap format counts each bucket once", async () => {
    const values = reducedValues(
      await load({
        type: "bargauge",
        targets: [{ expr: "buckets", format: "heatmap", legendFormat: "__auto" }],
      }),
    );
    expect(values.map(({ display }) => `${display.title ?? ""}: ${display.text}`)).toEqual([
      "0.1: 2",
      "0.5: 5",
      "+Inf: 2",
    ]);
  });
});

describe("charts", () => {
  const plot = async (panel: object) => {
    const { frames } = await load({
      targets: [{ expr: "size", legendFormat: "{{ disk }}{{none}}" }],
      ...panel,
    });
    return stack(chartData(frames, theme).lines).map(({ line, values }) => [line.name, ...values]);
  };
  const stacking = (mode: string) => ({
    fieldConfig: { defaults: { custom: { stacking: { mode } } } },
  });

  test("a missed scrape is a gap", async () => {
    expect(await plot({})).toEqual([
      ["a", 1024, 2048, 4096],
      ["b", 1024, null, 1024],
    ]);
  });

  test("series stack by value or by percentage", async () => {
    expect((await plot(stacking("normal")))[1]).toEqual(["b", 2048, 2048, 5120]);
    expect(await plot(stacking("percent"))).toEqual([
      ["a", 0.5, 1, 0.8],
      ["b", 1, 1, 1],
    ]);
  });

  test("a legacy graph keeps its series overrides and null mode", async () => {
    const seriesOverrides = [{ alias: "/b/", transform: "negative-Y" }];
    expect(
      await plot({ type: "graph", stack: true, nullPointMode: "null as zero", seriesOverrides }),
    ).toEqual([
      ["a", 1024, 2048, 4096],
      ["b", -1024, 0, -1024],
    ]);
  });
});
