import { useMemo } from "react";
import { callApi } from "../api/client";
import type { Problem } from "../api/problem";
import { type Alerts, type Fault, type Mark, marksOf, type Run } from "./marks";
import { useLive } from "./queries";
import { useSandbox } from "./sandbox";

/** The history of a run so far. */
export interface Timeline {
  readonly run: Run;
  readonly alerts: Alerts;
  /** The injected faults; empty for the on-call role. */
  readonly faults: readonly Fault[];
  readonly marks: readonly Mark[];
}

/** The injected faults so far; empty for the on-call role. */
export function useFaults() {
  const { isTrainer } = useSandbox();
  return useLive(
    ["faults", isTrainer],
    async (details) =>
      isTrainer ? (await callApi("/api/sandboxes/{id}/faults", details)).faults : [],
    5,
  );
}

/** Polls the run's history; undefined while loading. */
export function useTimeline(): { timeline: Timeline | undefined; problem: Problem | null } {
  const run = useLive(
    ["timeline"],
    (details) => callApi("/api/sandboxes/{id}/timeline", details),
    5,
  );
  const alerts = useLive(
    ["alerts"],
    (details) => callApi("/api/sandboxes/{id}/alerts", details),
    15,
  );
  const faults = useFaults();
  const timeline = useMemo(
    () =>
      run.data && alerts.data && faults.data
        ? {
            run: run.data,
            alerts: alerts.data,
            faults: faults.data,
            marks: marksOf(run.data, alerts.data, faults.data),
          }
        : undefined,
    [run.data, alerts.data, faults.data],
  );
  return { timeline, problem: run.error ?? alerts.error ?? faults.error };
}
