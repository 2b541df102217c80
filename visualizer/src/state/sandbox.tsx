import { keepPreviousData, useQuery, type UseQueryResult } from "@tanstack/react-query";
import {
  createContext,
  type ReactNode,
  use,
  useEffect,
  useMemo,
  useSyncExternalStore,
} from "react";
import { callApi, type RequestDetails, type Schema } from "../api/client";
import type { Problem } from "../api/problem";
import { enterSandbox, rememberTrainer, tokenFor } from "../api/tokens";
import type { ClockReading } from "./clock";
import { createEventLog, type EventLogState } from "./event-log";

/** The open sandbox; see also `useSelectedTime` and `useClock`. */
export interface OpenSandbox {
  readonly id: string;
  readonly isTrainer: boolean;
  readonly isDrill: boolean;
  /** A drill for a team, whose clock belongs to the trainer. */
  readonly isHosted: boolean;
  readonly isLesson: boolean;
  /** The timeline of its scenario is written as steps. Only a trainer learns that. */
  readonly hasSteps: boolean;
  readonly isOver: boolean;
  /** The run has ended, and is not a drill or a lesson, which have endings of their own. */
  readonly hasSummary: boolean;
  /** On call in a drill that has not ended: the simulation's own notes stay out of sight. */
  readonly isTrainee: boolean;
  /** The server withholds the dashboards of consistency and clocks. */
  readonly isRestricted: boolean;
  readonly hasApplication: boolean;
  /** The scenario, seed and end are visible only to trainers. */
  readonly scenario: string | undefined;
  readonly seed: number | undefined;
  readonly endSeconds: number | undefined;
  /** The path parameter and token for requests to the sandbox. */
  readonly details: RequestDetails;
  readonly log: ReturnType<typeof createEventLog>;
}

const SandboxContext = createContext<OpenSandbox | null>(null);
const ReadingContext = createContext<ClockReading | null>(null);

const READ_CLOCK_MILLIS = 1000;

/** Polls a sandbox's state and clock. */
export function useClockReading(
  id: string,
  intervalMillis = READ_CLOCK_MILLIS,
): UseQueryResult<Schema<"Sandbox"> & ClockReading, Problem> {
  return useQuery({
    queryKey: [id, "clock"],
    queryFn: async ({ signal }) => {
      const sentAt = performance.now();
      const response = await callApi("/api/sandboxes/{id}", {
        path: { id },
        token: enterSandbox(id),
        signal,
      });
      return { ...response, receivedAt: (sentAt + performance.now()) / 2 };
    },
    // Polling would reset the form that asks for a token.
    refetchInterval: (query) => (query.state.error?.status === 401 ? false : intervalMillis),
    placeholderData: keepPreviousData,
  });
}

export function SandboxProvider(props: {
  reading: Schema<"Sandbox"> & ClockReading;
  children: ReactNode;
}) {
  const { id, scenario, seed, endSeconds, state, story = false } = props.reading;
  const { drill = false, hosted = false, application = false, restricted = false } = props.reading;
  const isLesson = props.reading.lesson !== undefined;
  const isOver = state === "over";
  const isTrainee = drill && seed === undefined && !isOver;
  const isTrainer = seed !== undefined;
  // Joining a drill replaces the token.
  const token = tokenFor(`sandbox ${id}`);
  const connection = useMemo(
    () => ({ id, isTrainer, details: { path: { id }, token }, log: createEventLog(id, token) }),
    [id, isTrainer, token],
  );
  useEffect(() => {
    if (hosted && isTrainer) {
      rememberTrainer(id, token);
    }
  }, [id, hosted, isTrainer, token]);
  const sandbox = useMemo(
    () => ({
      ...connection,
      isDrill: drill,
      isHosted: hosted,
      isLesson,
      hasSteps: story,
      isOver,
      hasSummary: isOver && !drill && !isLesson,
      isTrainee,
      isRestricted: restricted,
      hasApplication: application,
      scenario,
      seed,
      endSeconds,
    }),
    [
      connection,
      drill,
      hosted,
      isLesson,
      story,
      isOver,
      isTrainee,
      restricted,
      application,
      scenario,
      seed,
      endSeconds,
    ],
  );
  return (
    <SandboxContext value={sandbox}>
      <ReadingContext value={props.reading}>{props.children}</ReadingContext>
    </SandboxContext>
  );
}

export function useSandbox(): OpenSandbox {
  const sandbox = use(SandboxContext);
  if (sandbox === null) {
    throw new Error("no sandbox is open");
  }
  return sandbox;
}

/** The latest clock reading; callers rerender with each one. */
export function useClock(): ClockReading {
  const reading = use(ReadingContext);
  if (reading === null) {
    throw new Error("no sandbox is open");
  }
  return reading;
}

/** The sandbox's events so far, updated a few times per second. */
export function useEvents(): EventLogState {
  const { log } = useSandbox();
  return useSyncExternalStore(log.subscribe, log.snapshot);
}
