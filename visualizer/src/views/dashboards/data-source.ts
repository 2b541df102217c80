import { type RequestDetails, send } from "../../api/client";
import { Problem } from "../../api/problem";
import { referencedNames } from "./interpolate";
import { createLimiter } from "./limiter";
import type { DataSourceRef, Variable } from "./schema";

export interface PrometheusResponse<Data> {
  readonly data: Data;
  readonly warnings?: readonly string[];
  readonly infos?: readonly string[];
}

/** Calls an endpoint of the Prometheus HTTP API, such as `query_range`. */
export type Prometheus = <Data>(
  path: string,
  parameters: Readonly<Record<string, string>>,
) => Promise<PrometheusResponse<Data>>;

/** Queries run on the sandbox's own thread, and the rest of the page needs connections too. */
const limit = createLimiter(3);

export function prometheusOf(details: RequestDetails): Prometheus {
  return <Data>(path: string, parameters: Readonly<Record<string, string>>) =>
    limit(async () => {
      const route = `/api/sandboxes/{id}/prometheus-virtual/api/v1/${path}`;
      // With variables replaced, a query can be too long for a URL.
      const response = await (["query", "query_range", "series"].includes(path)
        ? send(route, { ...details, form: parameters }, "post")
        : send(route, { ...details, query: parameters }));
      return (await response.json()) as PrometheusResponse<Data>;
    }, details.signal);
}

/** Whether the server rejected a query, as opposed to being unavailable. */
export function isRejection(error: unknown): error is Problem {
  return error instanceof Problem && [400, 413, 414, 422].includes(error.status);
}

/** The server's explanation of an empty result, such as the missing metric. */
export function whyEmpty({ infos = [] }: PrometheusResponse<unknown>): string {
  const reason = infos.find((info) => !info.includes("; better: "));
  // A metric that a working dashboard names is not a typo, so a suggestion would mislead.
  return (
    reason?.replace(/(; did you mean \S+)? \(\d+:\d+\)$/, "") ?? "the query returned no series"
  );
}

const COMPATIBLE = /prometheus|victoriametrics-(metrics-)?datasource/i;
const OTHER =
  /loki|elastic|influx|graphite|cloudwatch|__expr__|^-- (grafana|dashboard) --$|^grafana$/i;

/**
 * The type of a data source that the sandbox cannot stand in for; undefined for Prometheus.
 *
 * @param references that of a query, then that of its panel; the first with a known type counts
 */
export function foreignType(
  references: readonly DataSourceRef[],
  variables: readonly Variable[],
): string | undefined {
  for (const reference of references) {
    const { type, uid = "" } = typeof reference === "object" ? reference : { uid: reference };
    const [name] = referencedNames(uid);
    const variable = variables.find((each) => each.name === name && each.type === "datasource");
    // Old dashboards give only a name, and Grafana's own data sources share the type "datasource".
    const known = variable?.query ?? (type === "datasource" ? undefined : type);
    if (known) {
      return COMPATIBLE.test(known) ? undefined : known;
    }
    if (OTHER.test(uid) && !COMPATIBLE.test(uid)) {
      return uid;
    }
  }
  return undefined;
}
