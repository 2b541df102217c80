import { PostgreSQL, sql } from "@codemirror/lang-sql";
import type { Extension } from "@codemirror/state";
import { PromQLExtension } from "@prometheus-io/codemirror-promql";
import { type RequestDetails, send } from "../../api/client";

const CACHE_MILLIS = 60_000;

/** PromQL with completion of the sandbox's metrics and labels. */
export function promql(details: RequestDetails): Extension {
  return new PromQLExtension()
    .setComplete({
      remote: {
        httpMethod: "GET",
        cache: { maxAge: CACHE_MILLIS },
        fetchFn: (resource, init) =>
          send(`/api/sandboxes/{id}/prometheus${resource as string}`, {
            ...details,
            ...(init?.signal ? { signal: init.signal } : {}),
          }),
      },
    })
    .asExtension();
}

export type Tables = Readonly<Record<string, readonly { name: string; type: string }[]>>;

/** SQL with completion of the sandbox's tables. */
export function sqlOver(tables: Tables): Extension {
  return sql({
    dialect: PostgreSQL,
    upperCaseKeywords: true,
    schema: Object.fromEntries(
      Object.entries(tables).map(([table, columns]) => [
        table,
        columns.map(({ name, type }) => ({ label: name, detail: type.toLowerCase() })),
      ]),
    ),
  });
}
