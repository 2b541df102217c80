import { type PointerEvent, useRef, useState } from "react";
import type { Seconds } from "../base/time";
import { useSelectedTime } from "./selected-time";
import { useClock } from "./sandbox";

/** Throttles updates while dragging, because browsers rate-limit URL changes. */
const THROTTLE_MILLIS = 350;

/** Selects a time; the current time or later selects live. */
export function useSeek(): (at: Seconds, options?: { isTransient: boolean }) => void {
  const now = useClock().virtualSeconds;
  const [, setAt] = useSelectedTime();
  return (at, options) => {
    setAt(at >= now ? undefined : Math.max(at, 0), options);
  };
}

/**
 * Tracks a drag along the time axis.
 *
 * @param seek selects a value; intermediate values are transient
 * @return the dragged value and the pointer handlers
 */
export function useScrub(
  timeAt: (event: PointerEvent) => Seconds,
  seek: (at: Seconds, options: { isTransient: boolean }) => void,
) {
  const [dragged, setDragged] = useState<Seconds>();
  const lastMillis = useRef(0);
  const move = (event: PointerEvent, isFirst: boolean) => {
    const at = timeAt(event);
    setDragged(at);
    if (isFirst || event.timeStamp - lastMillis.current > THROTTLE_MILLIS) {
      lastMillis.current = event.timeStamp;
      seek(at, { isTransient: !isFirst });
    }
  };
  return {
    dragged,
    handlers: {
      onPointerDown: (event: PointerEvent) => {
        if (event.button === 0) {
          event.stopPropagation();
          event.currentTarget.setPointerCapture(event.pointerId);
          move(event, true);
        }
      },
      onPointerMove: (event: PointerEvent) => {
        if (dragged !== undefined) {
          move(event, false);
        }
      },
      onPointerUp: (event: PointerEvent) => {
        if (dragged !== undefined) {
          seek(timeAt(event), { isTransient: true });
          setDragged(undefined);
        }
      },
      onPointerCancel: () => {
        setDragged(undefined);
      },
    },
  };
}
