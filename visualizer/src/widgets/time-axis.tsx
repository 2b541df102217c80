import { useElementSize } from "@mantine/hooks";
import type { Seconds } from "../base/time";
import { type Span, ticks } from "../base/time-scale";
import { percent } from "./chart-scale";
import styles from "./line-chart.module.css";

const LABEL_WIDTH = 48;

/** Time labels below a chart, as many as fit its width. */
export function TimeAxis(props: {
  span: Span;
  format: (at: Seconds) => string;
  /** The smallest distance between labels. */
  resolution?: Seconds | undefined;
}) {
  const { span, resolution = 1 } = props;
  const { ref, width } = useElementSize<HTMLDivElement>();
  const maxTicks = Math.min(width / LABEL_WIDTH, (span[1] - span[0]) / resolution);
  return (
    <div ref={ref} className={styles.times} data-axis="time" aria-hidden>
      {ticks(span, maxTicks).map((at) => (
        <span key={at} style={{ left: `${percent(at, span)}%` }}>
          {props.format(at)}
        </span>
      ))}
    </div>
  );
}
