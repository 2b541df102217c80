import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { callApi, type RequestDetails } from "../../api/client";
import type { Problem } from "../../api/problem";
import type { Seconds } from "../../base/time";
import { useClock, useSandbox } from "../../state/sandbox";
import { useSelectedTime } from "../../state/selected-time";
import type { Step } from "../../widgets/cluster-picture/scene";

/** Which steps to stop at. */
export type StepFilter = Readonly<Record<"role" | "follow" | "key", string>>;

type Direction = 1 | -1;

/** A place among the steps of one response. */
interface Position {
  readonly steps: readonly Step[];
  readonly index: number;
  readonly filter: StepFilter;
  /** Set if the last move found no step. */
  readonly notice?: string;
}

/** A position holds until the sandbox moves on, gets a command, or another time is selected. */
interface Cursor extends Position {
  readonly sandboxSeconds: Seconds;
  readonly commands: number;
  readonly selectedTime: Seconds | undefined;
}

const NANOSECOND = 1e-9;
const POLL_MILLIS = 30;

export type Stepping = ReturnType<typeof useStepping>;

/**
 * Steps through messages. It pauses the sandbox, and advances it to a step that lies ahead.
 *
 * @param commands the number of commands that the sandbox has executed
 */
export function useStepping(filter: StepFilter, commands: number) {
  const { id, details } = useSandbox();
  const clock = useClock();
  const [selectedTime] = useSelectedTime();
  const queries = useQueryClient();
  const [cursor, setCursor] = useState<Cursor>();
  const cursorAt = (seconds: Seconds, count: number) =>
    cursor &&
    seconds <= cursor.sandboxSeconds &&
    count <= cursor.commands &&
    selectedTime === cursor.selectedTime
      ? cursor
      : undefined;

  const move = useMutation<undefined, Problem, Direction>({
    mutationFn: async (direction) => {
      if (clock.state === "running" || clock.state === "rushing") {
        await callApi(
          "/api/sandboxes/{id}/clock",
          { ...details, body: { action: "pause" } },
          "post",
        );
      }
      const live = await callApi("/api/sandboxes/{id}/map", {
        ...details,
        query: { internals: "true" },
      });
      const { virtualSeconds: now, commands: count = 0 } = live;
      const start = Math.min(selectedTime ?? now, now);
      const from = cursorAt(now, count);
      const next = await findStep(details, filter, direction, from, start);
      const sandboxSeconds = Math.max(now, next.steps[next.index]?.virtualSeconds ?? now);
      if (sandboxSeconds > now) {
        // The current step stays on screen, although the clock passes it on the way to the next.
        setCursor(from && { ...from, sandboxSeconds });
        await runUntil(details, sandboxSeconds);
      }
      setCursor({ ...next, sandboxSeconds, commands: count, selectedTime });
      void queries.invalidateQueries({ queryKey: [id] });
      return undefined;
    },
  });

  const current = cursorAt(clock.virtualSeconds, commands);
  return {
    step: current?.steps[current.index],
    notice: move.error?.message ?? current?.notice,
    isBusy: move.isPending,
    move: (direction: Direction) => {
      if (!move.isPending) {
        move.mutate(direction);
      }
    },
    leave: () => {
      setCursor(undefined);
    },
  };
}

/** The neighbor of a position, or without one, the step nearest to `start`. */
async function findStep(
  details: RequestDetails,
  filter: StepFilter,
  direction: Direction,
  from: Position | undefined,
  start: Seconds,
): Promise<Position> {
  if (
    from?.steps[from.index + direction] &&
    JSON.stringify(from.filter) === JSON.stringify(filter)
  ) {
    return { steps: from.steps, index: from.index + direction, filter };
  }
  const shown = from?.steps[from.index]?.virtualSeconds;
  const range =
    direction > 0
      ? { after: (shown ?? start).toFixed(9) }
      : { until: (shown === undefined ? start : Math.max(shown - NANOSECOND, 0)).toFixed(9) };
  const { steps, windowSeconds } = await callApi("/api/sandboxes/{id}/steps", {
    ...details,
    query: { ...filter, ...range },
  });
  if (steps.length === 0) {
    const notice = `No such message in the ${direction > 0 ? "next" : "previous"} ${windowSeconds} seconds.`;
    return { steps, index: 0, filter, ...from, notice };
  }
  return { steps, index: direction > 0 ? 0 : steps.length - 1, filter };
}

async function runUntil(details: RequestDetails, seconds: Seconds): Promise<void> {
  const body = { action: "run-until", until: `${Math.round(seconds / NANOSECOND)}ns` };
  await callApi("/api/sandboxes/{id}/clock", { ...details, body }, "post");
  while ((await callApi("/api/sandboxes/{id}", details)).state === "rushing") {
    await new Promise((resolve) => setTimeout(resolve, POLL_MILLIS));
  }
}
