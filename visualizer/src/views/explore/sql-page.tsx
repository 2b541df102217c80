import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { type ReactNode, useMemo } from "react";
import { type ApiResponse, callApi } from "../../api/client";
import type { Problem } from "../../api/problem";
import { useClusterMap } from "../../state/cluster-map";
import { useSandbox } from "../../state/sandbox";
import { Panel } from "../../widgets/panel";
import { ResultTable, type Cell } from "./result-table";
import { sqlExamples } from "./examples";
import styles from "./explore.module.css";
import { sqlOver, type Tables } from "./languages";
import { Notes } from "./notes";
import { useUrlQuery } from "./url-query";
import { QueryEditor } from "./query-editor";
import { QueryError } from "./query-error";

type Rows = ApiResponse<"/api/sandboxes/{id}/sql", "post">;

/** Runs SQL queries over the sandbox's tables. */
export default function SqlPage(props: { kindPicker: ReactNode }) {
  const { query } = useUrlQuery();
  const tables = useSql("SELECT table_name, column_name, data_type FROM duckdb_columns()").data;
  const language = useMemo(() => sqlOver(tables ? tablesOf(tables) : {}), [tables]);
  const { data, error, refetch, isFetching } = useSql(query);
  const nodes = useClusterMap().data?.nodes ?? [];
  const messages = useMemo(() => (error ? [{ text: error.message, isError: true }] : []), [error]);
  return (
    <QueryEditor
      kindPicker={props.kindPicker}
      language={language}
      hint="SELECT ... FROM events"
      examples={sqlExamples(nodes.map(({ role }) => role))}
      messages={messages}
      rerun={refetch}
    >
      {error && <QueryError problem={error} />}
      {data && (
        <>
          <Notes notes={data.hints} hasResult={data.rows.length > 0} />
          <Panel
            title={`${data.rows.length.toLocaleString("en")} ${data.rows.length === 1 ? "row" : "rows"}${data.cut ? " (truncated)" : ""}`}
            side={<span className="dim">{isFetching ? "Running…" : "Run again to refresh"}</span>}
            flush
            className={styles.result}
          >
            <SqlRows result={data} />
          </Panel>
        </>
      )}
    </QueryEditor>
  );
}

/** Does not poll, because a constantly changing result is unreadable. */
function useSql(query: string) {
  const { id, details } = useSandbox();
  return useQuery<Rows, Problem>({
    queryKey: ["sql", id, query],
    queryFn: ({ signal }) =>
      callApi("/api/sandboxes/{id}/sql", { ...details, signal, body: { query } }, "post"),
    enabled: query !== "",
    placeholderData: keepPreviousData,
    refetchOnWindowFocus: false,
  });
}

function SqlRows(props: { result: Rows }) {
  const names = props.result.columns.map((column) => column.name);
  const rows = props.result.rows as Cell[][];
  return props.result.vertical ? (
    <ResultTable
      label="Query result"
      columns={["", ...rows.map((_, i) => String(i + 1))]}
      rows={names.map((name, i) => [name, ...rows.map((row) => row[i] ?? null)])}
    />
  ) : (
    <ResultTable label="Query result" columns={names} rows={rows} />
  );
}

function tablesOf(result: Rows): Tables {
  const tables: Record<string, { name: string; type: string }[]> = {};
  for (const [table, name, type] of result.rows as [string, string, string][]) {
    (tables[table] ??= []).push({ name, type });
  }
  return tables;
}
