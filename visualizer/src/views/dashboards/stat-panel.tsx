import type { FieldSparkline } from "@grafana/data";
import type { CSSProperties } from "react";
import { areaPath, linePath, type Extent } from "../../widgets/chart-scale";
import { filled, textColor } from "./colors";
import { Tiles } from "./tiles";
import { reducedValues, valueText, type VisualizationProps } from "./values";
import styles from "./values.module.css";

/** One large number for each series, optionally above a sparkline. */
export function StatPanel(props: VisualizationProps) {
  const { theme } = props;
  const {
    orientation,
    colorMode = "value",
    graphMode = "area",
    textMode = "auto",
  } = props.content.options;
  const values = reducedValues(props);
  const length = Math.max(
    ...values.map(
      (each) => (textMode === "name" ? (each.display.title ?? "") : valueText(each)).length,
    ),
  );
  return (
    <Tiles orientation={orientation}>
      {values.map((value, i) => {
        const { title, color } = value.display;
        const hasName =
          textMode === "value_and_name" ||
          (textMode === "auto" && (values.length > 1 || Boolean(value.field.displayName)));
        const isFilled = colorMode.startsWith("background");
        const style = {
          "--length": length,
          ...(isFilled && filled(color, theme)),
        } as CSSProperties;
        return (
          <div
            key={i}
            className={styles.stat}
            style={style}
            title={`${title ?? ""}: ${valueText(value)}`}
          >
            <div data-named={hasName}>
              {hasName && <span>{title}</span>}
              {textMode !== "none" && (
                <b style={colorMode === "value" ? { color: textColor(color, theme) } : {}}>
                  {textMode === "name" ? title : valueText(value)}
                </b>
              )}
            </div>
            {graphMode !== "none" && value.sparkline && (
              <Sparkline data={value.sparkline} color={isFilled ? undefined : color} />
            )}
          </div>
        );
      })}
    </Tiles>
  );
}

/** The room above and below the 100 by 100 box of a sparkline, so that its stroke is not cut. */
const MARGIN = 4;

function Sparkline(props: { data: FieldSparkline; color: string | undefined }) {
  const { x, y } = props.data;
  const points = (y.values as number[]).map((value, i) => ({
    at: Number(x?.values[i] ?? i),
    value: Number.isFinite(value) ? value : null,
  }));
  const values = points.flatMap(({ value }) => value ?? []);
  if (values.length < 2) {
    return null;
  }
  const low = Math.min(y.config.min ?? Infinity, ...values);
  const high = Math.max(y.config.max ?? -Infinity, ...values);
  const times: Extent = [points[0]?.at ?? 0, points.at(-1)?.at ?? 0];
  // A constant positive value is drawn at half the height.
  const range: Extent = low === high && low > 0 ? [0, 2 * low] : [low, high];
  return (
    <svg
      viewBox={`0 ${-MARGIN} 100 ${100 + 2 * MARGIN}`}
      preserveAspectRatio="none"
      aria-hidden
      style={{ color: props.color }}
    >
      <path d={areaPath(points, times, range, 100 + MARGIN)} />
      <path d={linePath(points, times, range)} />
    </svg>
  );
}
