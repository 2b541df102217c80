import { useQuery } from "@tanstack/react-query";
import { type Answer, ask } from "../../api/client";
import { quantity } from "../../base/quantity";
import { useSandbox } from "../../state/sandbox";
import { tokenFor } from "../../state/tokens";

type Trend = Answer<"/api/trends/{name}">;

/**
 * How a dashboard looked at the end of earlier runs of the same scenario. Only trainers know which
 * one it is; undefined for all others, and before there were any.
 */
export function useTrend(name: "standup" | "truth-audit"): Trend | undefined {
  const { scenario } = useSandbox();
  const { data } = useQuery({
    queryKey: ["trend", name, scenario],
    queryFn: ({ signal }) =>
      ask("/api/trends/{name}", {
        path: { name },
        query: { scenario: scenario ?? "" },
        token: tokenFor("server"),
        signal,
      }),
    enabled: scenario !== undefined,
    staleTime: 60_000,
    retry: false,
  });
  return data;
}

/**
 * The first answer to a question at the end of the runs before.
 *
 * @param sandbox that is shown: once it is over, it is among the runs itself
 */
export function earlier(
  trend: Trend,
  question: string,
  sandbox: string,
): { words: string; values: string } | undefined {
  const row = trend.dashboard?.panels.find((panel) => panel.title === question)?.rows[0];
  const values = (row?.figures ?? [])
    .filter((_, i) => trend.runs[i]?.sandbox !== sandbox)
    .map((reading) => quantity(reading.value, reading.unit));
  const last = values.at(-1);
  return last === undefined
    ? undefined
    : {
        words: `End of previous run: ${last}`,
        values: `Earlier runs, oldest first: ${values.join(", ")}`,
      };
}
