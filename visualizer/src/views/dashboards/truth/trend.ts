import { useQuery } from "@tanstack/react-query";
import { type ApiResponse, callApi } from "../../../api/client";
import { quantity } from "../../../base/quantity";
import { useSandbox } from "../../../state/sandbox";

type Trend = ApiResponse<"/api/trends/{name}">;

/**
 * A dashboard's values at the end of earlier runs of this scenario; undefined for on-call users,
 * who cannot see the scenario.
 */
export function useTrend(name: "standup" | "truth-audit"): Trend | undefined {
  const { scenario } = useSandbox();
  const { data } = useQuery({
    queryKey: ["trend", name, scenario],
    queryFn: ({ signal }) =>
      callApi("/api/trends/{name}", {
        path: { name },
        query: { scenario: scenario ?? "" },
        signal,
      }),
    enabled: scenario !== undefined,
    staleTime: 60_000,
    retry: false,
  });
  return data;
}

/**
 * A panel's first value at the end of earlier runs.
 *
 * @param sandbox the current run, which is excluded
 */
export function earlierRuns(
  trend: Trend,
  panelId: string,
  sandbox: string,
): { summary: string; values: string } | undefined {
  const row = trend.dashboard?.panels.find((panel) => panel.id === panelId)?.rows[0];
  const values = (row?.figures ?? [])
    .filter((_, i) => trend.runs[i]?.sandbox !== sandbox)
    .map((reading) => quantity(reading.value, reading.unit));
  const last = values.at(-1);
  return last === undefined
    ? undefined
    : {
        summary: `End of previous run: ${last}`,
        values: `Earlier runs, oldest first: ${values.join(", ")}`,
      };
}
