import { useElementSize } from "@mantine/hooks";
import { type PointerEvent, useMemo, useState } from "react";
import { type Seconds, stopwatch } from "../base/time";
import { timeScale, runSpan } from "../base/time-scale";
import { useSelectedTime } from "../state/selected-time";
import { marksAt } from "../state/marks";
import { useClock, useSandbox } from "../state/sandbox";
import { useSeek, useScrub } from "../state/scrub";
import { type Timeline, useTimeline } from "../state/timeline";
import { ClockControl } from "./clock-control";
import styles from "./context-strip.module.css";
import { STRIP_HEIGHT, StripDrawing } from "./strip-drawing";
import { StripKeys } from "./strip-keys";
import { StripTooltip } from "./strip-tooltip";
import { StripSide } from "./strip-side";
import { StripWindow } from "./strip-window";

/** The strip above every view: the clock, the whole run, the selected time and the chart window. */
export function ContextStrip() {
  const { endSeconds } = useSandbox();
  const now = useClock().virtualSeconds;
  const { timeline } = useTimeline();
  const [at, setAt] = useSelectedTime();
  const { ref: box, width } = useElementSize<HTMLDivElement>();
  const [hovered, setHovered] = useState<Seconds>();
  const [isFocused, setIsFocused] = useState(false);
  const end = runSpan(now, endSeconds)[1];
  const scale = useMemo(() => timeScale([0, end], width), [end, width]);

  const timeAt = ({ clientX, currentTarget }: PointerEvent) => {
    const left = currentTarget.closest("div")?.getBoundingClientRect().left ?? 0;
    return Math.max(scale.at(clientX - left), 0);
  };
  const seek = useSeek();
  const playhead = useScrub((event) => Math.min(timeAt(event), now), seek);
  const shown = Math.min(playhead.dragged ?? at ?? now, now);
  const tooltipTime = playhead.dragged ?? hovered ?? (isFocused ? shown : undefined);
  const isLive = (at === undefined || at > now) && playhead.dragged === undefined;

  return (
    <section className={styles.strip} data-live={isLive} aria-label="Time">
      <StripKeys marks={timeline?.marks ?? []} shown={shown} now={now} seek={seek} scale={scale} />
      <ClockControl />
      <div
        ref={box}
        className={styles.run}
        onPointerLeave={() => {
          setHovered(undefined);
        }}
        onPointerMove={(event) => {
          setHovered(Math.min(timeAt(event), now));
        }}
      >
        <svg width={width} height={STRIP_HEIGHT} {...playhead.handlers}>
          {timeline && width > 0 && <StripDrawing timeline={timeline} scale={scale} />}
          <rect
            className={styles.future}
            x={scale.x(now)}
            width={Math.max(width - scale.x(now), 0)}
            height={STRIP_HEIGHT}
          />
          <g
            className={styles.playhead}
            transform={`translate(${scale.x(shown)} 0)`}
            tabIndex={0}
            role="slider"
            aria-label="Selected time"
            aria-valuemin={0}
            aria-valuemax={Math.round(now)}
            aria-valuenow={Math.round(shown)}
            aria-valuetext={ariaText(timeline, shown, isLive)}
            onFocus={(event) => {
              setIsFocused(event.target.matches(":focus-visible"));
            }}
            onBlur={() => {
              setIsFocused(false);
            }}
          >
            <path d={`M-5 0h10l-4 5v${STRIP_HEIGHT - 5}h-2v-${STRIP_HEIGHT - 5}z`} />
          </g>
          <StripWindow scale={scale} shown={shown} timeAt={timeAt} />
        </svg>
        {timeline && tooltipTime !== undefined && (
          <StripTooltip timeline={timeline} scale={scale} at={tooltipTime} />
        )}
      </div>
      <StripSide
        shown={shown}
        isLive={isLive}
        goToNow={() => {
          setAt(undefined);
        }}
      />
    </section>
  );
}

/** Describes the selected time and its events for screen readers. */
function ariaText(timeline: Timeline | undefined, shown: Seconds, isLive: boolean): string {
  const { started } = marksAt(timeline?.marks ?? [], shown, 1);
  return [stopwatch(shown, 0) + (isLive ? ", now" : ""), ...started.map(({ text }) => text)].join(
    ". ",
  );
}
