import { useElementSize } from "@mantine/hooks";
import { type PointerEvent, useMemo, useState } from "react";
import { type Seconds, stopwatch } from "../base/time";
import { timeScale, wholeRun } from "../base/time-scale";
import { useInstant } from "../state/instant";
import { marksAt } from "../state/marks";
import { useClock, useSandbox } from "../state/sandbox";
import { useGo, useScrub } from "../state/scrub";
import { type Timeline, useTimeline } from "../state/timeline";
import styles from "./context-strip.module.css";
import { STRIP_HEIGHT, StripDrawing } from "./strip-drawing";
import { StripKeys } from "./strip-keys";
import { StripNote } from "./strip-note";
import { StripSide } from "./strip-side";
import { StripWindow } from "./strip-window";

/** Above every view: the whole run, which instant the page shows, and how far its charts look back. */
export function ContextStrip() {
  const { endSeconds } = useSandbox();
  const now = useClock().virtualSeconds;
  const { timeline } = useTimeline();
  const [at, setAt] = useInstant();
  const { ref: box, width } = useElementSize<HTMLDivElement>();
  const [hovered, setHovered] = useState<Seconds>();
  const [isFocused, setIsFocused] = useState(false);
  const end = wholeRun(now, endSeconds)[1];
  const scale = useMemo(() => timeScale([0, end], width), [end, width]);

  const atOf = ({ clientX, currentTarget }: PointerEvent) => {
    const left = currentTarget.closest("div")?.getBoundingClientRect().left ?? 0;
    return Math.max(scale.at(clientX - left), 0);
  };
  const go = useGo();
  const playhead = useScrub((event) => Math.min(atOf(event), now), go);
  const shown = Math.min(playhead.dragged ?? at ?? now, now);
  const noted = playhead.dragged ?? hovered ?? (isFocused ? shown : undefined);
  const isLive = (at === undefined || at > now) && playhead.dragged === undefined;

  return (
    <section className={styles.strip} data-live={isLive} aria-label="Time">
      <StripKeys marks={timeline?.marks ?? []} shown={shown} now={now} go={go} scale={scale} />
      <div
        ref={box}
        className={styles.run}
        onPointerLeave={() => {
          setHovered(undefined);
        }}
        onPointerMove={(event) => {
          setHovered(Math.min(atOf(event), now));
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
            aria-valuetext={spoken(timeline, shown, isLive)}
            onFocus={(event) => {
              setIsFocused(event.target.matches(":focus-visible"));
            }}
            onBlur={() => {
              setIsFocused(false);
            }}
          >
            <path d={`M-5 0h10l-4 5v${STRIP_HEIGHT - 5}h-2v-${STRIP_HEIGHT - 5}z`} />
          </g>
          <StripWindow scale={scale} shown={shown} atOf={atOf} />
        </svg>
        {timeline && noted !== undefined && (
          <StripNote timeline={timeline} scale={scale} at={noted} />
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

/** The instant, and what happened then, for those who hear it. */
function spoken(timeline: Timeline | undefined, shown: Seconds, isLive: boolean): string {
  const { began } = marksAt(timeline?.marks ?? [], shown, 1);
  return [stopwatch(shown, 0) + (isLive ? ", now" : ""), ...began.map(({ text }) => text)].join(
    ". ",
  );
}
