import * as z from "zod";

// The content security policy forbids generated code.
z.config({ jitless: true });

/** Old dashboards store many numbers as strings, and an empty string for none. */
export const number = z
  .union([z.number(), z.string().transform(toNumber)], "expected a number")
  .optional();
export const text = z.union([z.string(), z.number().transform(String)], "expected text").optional();
export const flag = z
  .unknown()
  .transform((value) => value !== "false" && Boolean(value))
  .optional();
export const list = <Item extends z.ZodType>(item: Item) => z.array(item).default([]);
const record = z.record(z.string(), z.unknown());

function toNumber(value: string): number | undefined {
  const parsed = Number.parseFloat(value);
  return Number.isFinite(parsed) ? parsed : undefined;
}

/**
 * Validates a part of a dashboard.
 *
 * @param jsonPath the location of that part, for the error message
 */
export function parse<Schema extends z.ZodType>(
  schema: Schema,
  json: unknown,
  jsonPath: string,
): z.output<Schema> {
  const result = schema.safeParse(json);
  if (result.success) {
    return result.data;
  }
  const [issue] = result.error.issues;
  const path = z.core.toDotPath(issue?.path ?? []);
  const where = [jsonPath, path].filter((part) => part !== "").join(".");
  const what = issue?.message.replace("Invalid input: ", "") ?? "";
  throw new Error(`Invalid dashboard at ${where}: ${what}. Correct it or export it again.`);
}

const dataSource = z.union([z.string(), z.object({ type: text, uid: text })]).optional();
export type DataSourceRef = z.output<typeof dataSource>;

const target = z.object({
  refId: text,
  datasource: dataSource,
  expr: text,
  legendFormat: text,
  format: text,
  interval: text,
  intervalFactor: number,
  instant: flag,
  range: flag,
  hide: flag,
});
export type Target = z.output<typeof target>;

const matcher = z.object({ id: z.string(), options: z.unknown().optional() });
const override = z.object({
  matcher,
  properties: list(z.object({ id: z.string(), value: z.unknown().optional() })),
});
export type Override = z.output<typeof override>;

const options = z.object({
  legend: z
    .object({
      showLegend: flag,
      displayMode: text,
      placement: text,
      calcs: list(z.string()),
      sortBy: text,
      sortDesc: flag,
    })
    .prefault({}),
  tooltip: z.object({ mode: text, sort: text }).prefault({}),
  reduceOptions: z
    .object({
      calcs: z.array(z.string()).default(["lastNotNull"]),
      values: flag,
      fields: text,
      limit: number,
    })
    .prefault({}),
  orientation: text,
  colorMode: text,
  graphMode: text,
  textMode: text,
  displayMode: text,
  showThresholdMarkers: flag,
  showPercentChange: flag,
  showHeader: flag,
  frameIndex: number,
  sortBy: list(z.object({ displayName: text, desc: flag })),
  footer: z.object({ show: flag }).optional(),
  mode: text,
  content: text,
});
export type PanelOptions = z.output<typeof options>;

/** The fields common to rows and all panel types. */
export const panelHeader = z.looseObject({
  type: text,
  title: text,
  description: text,
  gridPos: z.object({ x: number, y: number, w: number, h: number }).optional(),
  repeat: text,
  repeatDirection: text,
  maxPerRow: number,
  collapsed: flag,
  libraryPanel: z.object({ uid: text, name: text }).optional(),
  panels: list(z.unknown()),
  span: number,
  minSpan: number,
  height: number,
});
export type PanelHeader = z.output<typeof panelHeader>;

/** The fields of the supported panel types, after migration. */
export const panelContent = z.object({
  type: z.enum(["timeseries", "stat", "gauge", "bargauge", "table", "text"]),
  datasource: dataSource,
  targets: list(target),
  interval: text,
  maxDataPoints: number,
  timeFrom: text,
  timeShift: text,
  transformations: list(
    z.object({
      id: z.string(),
      disabled: flag,
      filter: matcher.optional(),
      options: record.default({}),
    }),
  ),
  fieldConfig: z.object({ defaults: record.default({}), overrides: list(override) }).prefault({}),
  options: options.prefault({}),
});
export type PanelContent = z.output<typeof panelContent>;

const variable = z.object({
  name: z.string(),
  type: z.string().default("query"),
  label: text,
  hide: number,
  datasource: dataSource,
  query: z
    .union([text.unwrap(), z.object({ query: text }).transform(({ query }) => query ?? "")])
    .default(""),
  regex: text,
  sort: number,
  multi: flag,
  includeAll: flag,
  allValue: text,
  current: z
    .object({ value: z.union([text.unwrap(), z.array(text.unwrap())]).optional() })
    .optional()
    .catch(undefined),
  options: list(z.object({ text, value: text })).catch([]),
  auto: flag,
  auto_count: number,
  auto_min: text,
  filters: list(z.unknown()),
});
export type Variable = z.output<typeof variable>;

export const dashboardFile = z.object({
  title: text,
  uid: text,
  panels: list(z.unknown()),
  rows: list(
    z.looseObject({
      title: text,
      showTitle: flag,
      collapse: flag,
      repeat: text,
      height: number,
      panels: list(z.unknown()),
    }),
  ),
  templating: z.object({ list: list(variable) }).prefault({}),
  __inputs: list(z.object({ name: z.string(), type: text, pluginId: text, value: text })),
  __elements: z
    .union([z.record(z.string(), z.unknown()).transform(Object.values), z.array(z.unknown())])
    .pipe(z.array(z.object({ uid: text, model: record.optional() })))
    .default([]),
});
export type DashboardFile = z.output<typeof dashboardFile>;
