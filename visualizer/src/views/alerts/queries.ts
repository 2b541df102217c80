import { callApi, type Schema } from "../../api/client";
import type { Seconds } from "../../base/time";
import { useSelectedTime } from "../../state/selected-time";
import { useLive } from "../../state/queries";
import { useClock } from "../../state/sandbox";

export type Alert = Schema<"Alert">;

/** An alerting rule from the Prometheus rules API. */
export interface AlertRule {
  readonly name: string;
  readonly query: string;
  /** `for`, in seconds. */
  readonly duration: Seconds;
  readonly keepFiringFor: Seconds;
  readonly labels: Readonly<Record<string, string>>;
  /** Templates. */
  readonly annotations: Readonly<Record<string, string>>;
  readonly lastError?: string;
  /** Lint warnings, including why the rule cannot fire. */
  readonly infos?: readonly string[];
}

export interface RuleGroup {
  readonly name: string;
  readonly file: string;
  readonly interval: Seconds;
  readonly rules: readonly AlertRule[];
}

export function useRules() {
  return useLive(
    ["rules"],
    async (details) => {
      const response = await callApi("/api/sandboxes/{id}/prometheus/api/v1/{path}", {
        ...details,
        path: { ...details.path, path: "rules" },
        query: { type: "alert", exclude_alerts: "true" },
      });
      return (response.data as { groups: RuleGroup[] }).groups;
    },
    60,
  );
}

/** The selected time, or the current time if live. */
export function useEffectiveTime(): Seconds {
  const { virtualSeconds } = useClock();
  const [at] = useSelectedTime();
  return Math.min(at ?? Infinity, virtualSeconds);
}
