import { useElementSize } from "@mantine/hooks";
import { type PointerEvent, useMemo } from "react";
import { duration } from "../../base/time";
import { minute, type PlotLayout, plotLayout, ROWS, seriesPaths } from "./plot-layout";
import styles from "./threshold-chart.module.css";
import {
  type Chart,
  hasThreshold,
  type Outcome,
  type Setting,
  settingAt,
} from "./threshold-setting";
import { nearestThreshold, valueLabel } from "./value-axis";

/** Keeps a short incident visible behind its spike. */
const MIN_INCIDENT_WIDTH = 10;

interface Layer {
  chart: Chart;
  layout: PlotLayout;
}

/** The recorded values, with the incidents and false notifications of a setting. */
export function ThresholdPlot(props: {
  chart: Chart;
  setting: Setting;
  /** Called with an index of the chart's thresholds. */
  onDrag: (threshold: number) => void;
}) {
  const { chart, setting } = props;
  const { ref: box, width } = useElementSize<HTMLElement>();
  const layout = useMemo(() => plotLayout(chart, width), [chart, width]);
  const paths = useMemo(() => seriesPaths(chart, layout), [chart, layout]);
  const drag = (event: PointerEvent<SVGSVGElement>) => {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) {
      const y = event.clientY - event.currentTarget.getBoundingClientRect().top;
      props.onDrag(nearestThreshold(chart, layout.axis, (ROWS.low - y) / (ROWS.low - ROWS.high)));
    }
  };
  const grab = (event: PointerEvent<SVGSVGElement>) => {
    if (event.button === 0) {
      event.currentTarget.setPointerCapture(event.pointerId);
      drag(event);
    }
  };
  return (
    <figure ref={box} className={styles.plot}>
      <svg
        width="100%"
        height={ROWS.end}
        role="img"
        aria-label={`Recorded values of ${chart.title}`}
        {...(hasThreshold(chart) && {
          className: styles.draggable,
          onPointerDown: grab,
          onPointerMove: drag,
        })}
      >
        <LaterPeriod chart={chart} layout={layout} />
        <Axes chart={chart} layout={layout} />
        <Incidents chart={chart} layout={layout} outcome={setting.outcome} />
        <path className={styles.band} d={paths.band} />
        <path className={styles.line} d={paths.line} />
        <FalsePages chart={chart} layout={layout} outcome={setting.outcome} />
        {hasThreshold(chart) && (
          <Threshold chart={chart} layout={layout} value={setting.threshold} />
        )}
      </svg>
      <Legend chart={chart} layout={layout} outcome={setting.outcome} />
    </figure>
  );
}

function LaterPeriod({ chart, layout }: Layer) {
  if (chart.laterFromMillis === null) {
    return null;
  }
  const x = layout.x(chart.laterFromMillis);
  return (
    <g className={styles.later}>
      <rect x={x} width={layout.right - x} height={ROWS.bottom} />
      <path d={`M${x} 0V${ROWS.bottom}`} />
      <text x={x + 4} y={ROWS.later}>
        later period
      </text>
    </g>
  );
}

function Axes({ chart, layout }: Layer) {
  const { left, right } = layout;
  return (
    <g className={styles.axes}>
      <path d={`M${left} ${ROWS.bottom}H${right}`} />
      {layout.axis.ticks.map((value, i) => (
        <g key={i}>
          <path d={`M${left} ${layout.y(value)}H${right}`} />
          <text x={left - 6} y={layout.y(value) + 4} textAnchor="end">
            {valueLabel(value, chart.unit)}
          </text>
        </g>
      ))}
      {layout.times.map(({ x, label }) => (
        <g key={x}>
          <path d={`M${x} ${ROWS.bottom}v16`} />
          <text x={x} y={ROWS.times} textAnchor="middle">
            {label}
          </text>
        </g>
      ))}
    </g>
  );
}

function Incidents({ chart, layout, outcome }: Layer & { outcome: Outcome }) {
  return chart.incidents.map(({ fromMillis, toMillis, title }, i) => {
    const isCaught = outcome.caught.includes(i);
    const middle = (layout.x(fromMillis) + layout.x(toMillis)) / 2;
    const width = Math.max(layout.x(toMillis) - layout.x(fromMillis), MIN_INCIDENT_WIDTH);
    return (
      <g key={i} className={isCaught ? styles.caught : styles.missed}>
        <title>{`${isCaught ? "Caught" : "Missed"}: ${minute(fromMillis)} to ${minute(toMillis)} ${title}`}</title>
        <rect x={middle - width / 2} y={ROWS.top} width={width} height={ROWS.bottom - ROWS.top} />
        <text x={middle} y={ROWS.incidents} textAnchor="middle">
          {isCaught ? "✓" : "✕"}
        </text>
      </g>
    );
  });
}

function FalsePages({ chart, layout, outcome }: Layer & { outcome: Outcome }) {
  return outcome.pageBuckets.map((bucket, i) => (
    <path
      key={i}
      className={styles.page}
      d={`M${layout.bucketX(bucket + 0.5)} ${ROWS.pages}l4 8h-8z`}
    >
      <title>{`False notification near ${minute(chart.fromMillis + bucket * chart.bucketMillis)}`}</title>
    </path>
  ));
}

function Threshold({ chart, layout, value }: Layer & { value: number }) {
  const { left, right, width, y } = layout;
  const across = (level: number) => `M${left} ${y(level)}H${right}`;
  return (
    <>
      {chart.current && (
        <path className={styles.current} d={across(settingAt(chart, chart.current).threshold)} />
      )}
      <g className={styles.threshold}>
        <path d={across(value)} />
        <rect x={right} y={y(value) - 10} width={Math.max(width - right, 0)} height={20} rx={4} />
        <text x={(right + width) / 2} y={y(value) + 4} textAnchor="middle">
          ↕ {valueLabel(value, chart.unit)}
        </text>
      </g>
    </>
  );
}

function Legend({ chart, layout, outcome }: Layer & { outcome: Outcome }) {
  return (
    <figcaption>
      <span className={styles.caught}>✓ caught incident</span>
      {outcome.caught.length < chart.incidents.length && (
        <span className={styles.missed}>✕ missed incident</span>
      )}
      <span className={styles.page}>
        ▲ false notification
        {outcome.pageBuckets.length < outcome.falsePages && " (not all are marked)"}
      </span>
      {hasThreshold(chart) && chart.current && <span>╌ current threshold</span>}
      <span>
        Line: {chart.upper ? "highest" : "lowest"} value
        {chart.series > 1 && ` of ${chart.series.toLocaleString("en")} series`} in each{" "}
        {duration(chart.bucketMillis / 1000)}.
        {layout.axis.isCompressed && " The axis is compressed far from the usual value."}
      </span>
    </figcaption>
  );
}
