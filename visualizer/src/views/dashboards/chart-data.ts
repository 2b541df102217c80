import {
  applyNullInsertThreshold,
  type DataFrame,
  type Field,
  FieldType,
  getFieldDisplayName,
  getFieldSeriesColor,
  type GrafanaTheme2,
} from "@grafana/data";
import { customOf } from "./field-config";

/** Null is a gap; undefined is a time at which only other series have samples. */
export type Sample = number | null | undefined;

export interface Line {
  readonly name: string;
  readonly color: string;
  readonly field: Field;
  /** Lines with the same key share a value axis. */
  readonly scaleKey: string;
  /** One for each time of the chart. */
  readonly values: readonly Sample[];
}

export interface ChartData {
  readonly times: readonly number[];
  readonly lines: readonly Line[];
}

/** Aligns the number fields of all frames that have a time field. */
export function chartData(frames: DataFrame[], theme: GrafanaTheme2): ChartData {
  const columns = frames.flatMap((frame) => {
    const { fields } = applyNullInsertThreshold({ frame });
    const time = fields.find(({ type }) => type === FieldType.time)?.values as number[] | undefined;
    return frame.fields.flatMap((field, i) => {
      const values = fields[i]?.values as Sample[];
      return time && field.type === FieldType.number
        ? { frame, field, samples: new Map(time.map((at, j) => [at, values[j]])) }
        : [];
    });
  });
  const times = [...new Set(columns.flatMap(({ samples }) => [...samples.keys()]))].sort(
    (a, b) => a - b,
  );
  const lines = columns.map(({ frame, field, samples }) => {
    const gap = String(field.config.nullValueMode) === "null as zero" ? 0 : null;
    return {
      name: getFieldDisplayName(field, frame, frames),
      color: getFieldSeriesColor(field, theme).color,
      field,
      scaleKey: scaleKey(field),
      values: times.map((at) => {
        const value = samples.get(at);
        return value === undefined || Number.isFinite(value) ? value : gap;
      }),
    };
  });
  return { times, lines };
}

function scaleKey(field: Field): string {
  const { unit, min, max } = field.config;
  const { axisPlacement, axisLabel, axisSoftMin, axisSoftMax, scaleDistribution } = customOf(field);
  const placement = axisPlacement ?? "auto";
  const log = scaleDistribution?.type === "log";
  return ["y", unit, min, max, placement, axisLabel, axisSoftMin, axisSoftMax, log].join("/");
}

export interface PlottedLine {
  readonly line: Line;
  /** After transformation and stacking. */
  readonly values: readonly Sample[];
  /** The index of the line on which this one is stacked. */
  readonly base: number | undefined;
}

/** Applies the graph transforms and stacking. Positive and negative series stack separately. */
export function stack(lines: readonly Line[]): PlottedLine[] {
  const groups = new Map<string, { top: number; sums: number[] }>();
  const stacked = lines.map((line, index) => {
    const { stacking, drawStyle = "line" } = customOf(line.field);
    const values = transformed(line);
    if (stacking?.mode !== "normal" && stacking?.mode !== "percent") {
      return { line, values, base: undefined };
    }
    const isNegative =
      customOf(line.field).transform === "negative-Y" || (values.find(Boolean) ?? 0) < 0;
    const key = [stacking.mode, stacking.group ?? "A", line.scaleKey, drawStyle, isNegative].join();
    const below = groups.get(key);
    const sums = values.map((value, i) => (below?.sums[i] ?? 0) + (value ?? 0));
    groups.set(key, { top: index, sums });
    // A series without a sample adds nothing, and the area above it still needs a lower edge.
    const edge = values.map((value, i) => (typeof value === "number" || sums[i] ? sums[i] : value));
    return { line, values: edge, base: below?.top, ...(stacking.mode === "percent" && { key }) };
  });
  return stacked.map(({ line, values, base, ...percent }) => {
    const totals = "key" in percent ? groups.get(percent.key)?.sums : undefined;
    const fraction = (value: Sample, i: number) => value && value / Math.abs(totals?.[i] ?? 1);
    return { line, base, values: totals ? values.map(fraction) : values };
  });
}

function transformed({ field, values }: Line): readonly Sample[] {
  switch (customOf(field).transform ?? "") {
    case "negative-Y":
      return values.map((value) => value && -value);
    case "constant": {
      const first = values.find((value) => typeof value === "number");
      return values.map(() => first);
    }
    default:
      return values;
  }
}
