import { useReducedMotion } from "@mantine/hooks";
import { useEffect, useState } from "react";
import { useClock } from "../../state/sandbox";
import { nextWrite, TOTAL_MILLIS, type Write } from "./write";

/** A write that is shown in slow motion. */
export interface WriteAnimation {
  readonly write: Write;
  /** The start on the browser's clock; -Infinity if reduced motion is preferred. */
  readonly sinceMillis: number;
}

const MAX_SPEED = 1;

const MAX_NODES = 60;

/** Selects the write to animate, one after another. */
export function useWriteAnimation(
  writes: readonly Write[],
  nodes: number,
  selected: string | undefined,
): WriteAnimation | undefined {
  const { state, speed } = useClock();
  const isMotionReduced = useReducedMotion();
  const [shown, setShown] = useState<
    WriteAnimation & { selected: string | undefined; until: number }
  >();
  const isRunning = state === "running";
  const isSlow = state !== "rushing" && (!isRunning || speed <= MAX_SPEED);
  const isLegible = isSlow && nodes <= MAX_NODES;
  useEffect(() => {
    const next = isLegible ? nextWrite(writes, shown?.write, selected, isRunning) : undefined;
    const isSame =
      next?.coordinator === shown?.write.coordinator && next?.begun === shown?.write.begun;
    if (!next || isSame) {
      return undefined;
    }
    const isImmediate = shown?.selected !== selected || !isRunning;
    const wait = isImmediate ? 0 : (shown?.until ?? 0) - performance.now();
    const timer = setTimeout(
      () => {
        const now = performance.now();
        setShown({
          write: next,
          sinceMillis: isMotionReduced ? -Infinity : now,
          selected,
          until: now + TOTAL_MILLIS,
        });
      },
      Math.max(wait, 0),
    );
    return () => {
      clearTimeout(timer);
    };
  }, [writes, shown, selected, isRunning, isLegible, isMotionReduced]);
  return isLegible && writes.length > 0 ? shown : undefined;
}
