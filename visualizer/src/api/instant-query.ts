import { callApi, type ApiResponse, type RequestDetails } from "./client";

/** One series at one instant; a range selector has several samples. */
export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  /** In Prometheus format: `12.5`, `NaN`, `+Inf`. */
  readonly value: string;
}

export interface InstantResult {
  readonly samples: readonly Sample[];
  readonly notes: readonly string[];
}

type Labels = Readonly<Record<string, string>>;
type Point = readonly [date: number, value: string];

/** The result of `query`, by expression type. */
export type Result =
  | { readonly resultType: "vector"; readonly result: readonly { metric: Labels; value: Point }[] }
  | {
      readonly resultType: "matrix";
      readonly result: readonly { metric: Labels; values: Point[] }[];
    }
  | { readonly resultType: "scalar" | "string"; readonly result: Point };

/**
 * Runs a PromQL instant query.
 *
 * @param epochSeconds on the sandbox's clock
 * @throws Problem with the parser's message if the query is invalid
 */
export async function queryInstant(
  details: RequestDetails,
  query: string,
  epochSeconds: number,
): Promise<InstantResult> {
  const response = await callApi("/api/sandboxes/{id}/prometheus-virtual/api/v1/{path}", {
    ...details,
    path: { ...details.path, path: "query" },
    query: { query, time: String(epochSeconds) },
  });
  return { samples: samplesOf(response.data as Result), notes: notesOf(response) };
}

/** One entry per series; the values of a range selector are joined. */
export function samplesOf(result: Result): readonly Sample[] {
  switch (result.resultType) {
    case "vector":
      return result.result.map(({ metric, value }) => ({ labels: metric, value: value[1] }));
    case "matrix":
      return result.result.map(({ metric, values }) => ({
        labels: metric,
        value: values.map(([, value]) => value).join(" "),
      }));
    case "scalar":
    case "string":
      return [{ labels: {}, value: result.result[1] }];
  }
}

type PrometheusResponse = ApiResponse<"/api/sandboxes/{id}/prometheus-virtual/api/v1/{path}">;

/** The warnings, then the less important infos. */
export function notesOf(response: PrometheusResponse): readonly string[] {
  return [...(response.warnings ?? []), ...(response.infos ?? [])];
}
