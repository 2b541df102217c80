import {
  type DataFrame,
  type Field,
  type FieldConfig,
  type FieldDisplay,
  formattedValueToString,
  getFieldDisplayValues,
  type GrafanaTheme2,
  type ReduceDataOptions,
  ThresholdsMode,
} from "@grafana/data";
import { customOf, fieldConfigOf, replacerFor } from "./field-config";
import type { Scope } from "./interpolate";
import type { PanelContent } from "./schema";

/** The input of a panel type's component. */
export interface VisualizationProps {
  /** With the field configuration applied. */
  readonly frames: DataFrame[];
  readonly content: PanelContent;
  readonly scope: Scope;
  readonly theme: GrafanaTheme2;
}

/** Formats a value with the unit, decimals and value mappings of its field. */
export function formatValue(field: Field, value: unknown, decimals?: number): string {
  return field.display ? formattedValueToString(field.display(value, decimals)) : String(value);
}

/** Reduces the data to the values that a stat, gauge or bar gauge shows. */
export function reducedValues({
  frames,
  content,
  scope,
  theme,
}: VisualizationProps): FieldDisplay[] {
  const values = getFieldDisplayValues({
    data: frames,
    reduceOptions: content.options.reduceOptions as ReduceDataOptions,
    fieldConfig: fieldConfigOf(content, scope),
    replaceVariables: replacerFor(scope),
    sparkline: true,
    theme,
    timeZone: "utc",
  });
  // Without a matching field, the library returns a placeholder whose numeric value is 0.
  if (values[0]?.view === undefined) {
    const { fields } = content.options.reduceOptions;
    throw new Error(fields ? `No field matches ${fields}.` : "The data has no number field.");
  }
  return values;
}

export function valueText({ display, field }: FieldDisplay): string {
  const { prefix = "", suffix = "" } = customOf({ config: field });
  const text = formattedValueToString(display);
  return text === "" ? "No data" : prefix + text + suffix;
}

/** The position of a value between the minimum and maximum of its field, from 0 to 1. */
export function fraction(value: number, { min, max }: Pick<FieldConfig, "min" | "max">): number {
  return Math.min(Math.max((value - (min ?? 0)) / ((max ?? 100) - (min ?? 0)), 0), 1) || 0;
}

/** The value ranges of a field's thresholds. Percentages refer to `min` and `max`. */
export function thresholdSteps(
  { thresholds }: FieldConfig,
  min: number,
  max: number,
  theme: GrafanaTheme2,
) {
  const absolute = (value: number) =>
    thresholds?.mode === ThresholdsMode.Percentage && Number.isFinite(value)
      ? min + ((max - min) * value) / 100
      : value;
  return (thresholds?.steps ?? []).map(({ value, color }, i, all) => ({
    from: absolute(value),
    to: absolute(all[i + 1]?.value ?? Infinity),
    color: color === "transparent" ? color : theme.visualization.getColorByName(color),
  }));
}
