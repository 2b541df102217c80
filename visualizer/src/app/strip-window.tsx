import type { PointerEvent } from "react";
import { duration, type Seconds } from "../base/time";
import type { TimeScale } from "../base/time-scale";
import { useWindowLength } from "../state/selected-time";
import { useScrub } from "../state/scrub";
import styles from "./context-strip.module.css";
import { STRIP_HEIGHT } from "./strip-drawing";

const MIN_SECONDS = 10;

/** The chart window that ends at the selected time, with a draggable start. */
export function StripWindow(props: {
  scale: TimeScale;
  shown: Seconds;
  timeAt: (event: PointerEvent) => Seconds;
}) {
  const { scale, shown, timeAt } = props;
  const [length, setLength] = useWindowLength();
  const { dragged, handlers } = useScrub(
    (event) => Math.max(shown - timeAt(event), MIN_SECONDS),
    (next) => {
      setLength(Math.round(next), { isTransient: true });
    },
  );
  const from = scale.x(Math.max(shown - (dragged ?? length), 0));
  return (
    <>
      <rect
        className={styles.window}
        x={from}
        width={Math.max(scale.x(shown) - from, 0)}
        height={STRIP_HEIGHT}
      />
      <g
        className={styles.start}
        transform={`translate(${from} 0)`}
        tabIndex={0}
        role="slider"
        aria-label="Chart time range"
        aria-valuemin={MIN_SECONDS}
        aria-valuemax={Math.round(Math.max(shown, length))}
        aria-valuenow={length}
        aria-valuetext={duration(length)}
        onKeyDown={(event) => {
          const factor = { ArrowLeft: 2, ArrowRight: 0.5 }[event.key];
          if (factor !== undefined) {
            event.preventDefault();
            setLength(Math.max(Math.round(length * factor), MIN_SECONDS));
          }
        }}
        {...handlers}
      >
        <title>{`Chart time range: ${duration(length)}. Drag to change it.`}</title>
        <rect x={-8} width={16} height={STRIP_HEIGHT} fill="transparent" />
        <path d={`M0 0v${STRIP_HEIGHT}M-2 16h4v16h-4z`} />
      </g>
    </>
  );
}
