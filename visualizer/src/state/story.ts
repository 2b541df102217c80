import { useQueryClient } from "@tanstack/react-query";
import { useEffect } from "react";
import { callApi, type Schema } from "../api/client";
import type { Seconds } from "../base/time";
import { useLive } from "./queries";
import { useClock, useSandbox } from "./sandbox";

export type Step = Schema<"StoryStep">;

/** Null unless the step has happened. */
export const timeOf = ({ at, status }: Step) => (status === "waiting" ? null : at);

/** The title and the steps of the sandbox's scenario, for a trainer. */
export function useSteps() {
  const { id } = useSandbox();
  const { state } = useClock();
  const queries = useQueryClient();
  const { data, error, refetch } = useLive(
    ["story"],
    (details) => callApi("/api/sandboxes/{id}/story", details),
    2,
  );
  // A sandbox that stands still is polled slowly, so the steps and charts would lag after a skip.
  useEffect(() => {
    void queries.invalidateQueries({ queryKey: [id] });
  }, [id, queries, state]);
  return { title: data?.title, steps: data?.steps, error, refetch };
}

/** A step that has happened, with its number in the scenario. */
export interface Told {
  readonly number: number;
  readonly at: Seconds;
  readonly text: string;
}

/** What is going on at one time. */
export interface Narration {
  /** The latest step with a command, or else the latest step. */
  readonly cause: Told;
  /** The latest steps since then. */
  readonly effects: readonly Told[];
}

const MAX_EFFECTS = 2;

/** Undefined before the first step. A step that was missed is never told. */
export function narrate(steps: readonly Step[], now: Seconds): Narration | undefined {
  const past = steps
    .flatMap((step, i) => {
      const at = timeOf(step);
      const isTold = at !== null && at <= now && step.status !== "missed";
      return isTold ? [{ number: i + 1, at, text: step.text, isCause: step.command !== "" }] : [];
    })
    .toSorted((a, b) => a.at - b.at || a.number - b.number);
  const cause = past.findLast(({ isCause }) => isCause) ?? past.at(-1);
  return cause && { cause, effects: past.slice(past.indexOf(cause) + 1).slice(-MAX_EFFECTS) };
}
