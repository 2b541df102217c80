import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { type ReactNode, useMemo } from "react";
import { type Answer, ask } from "../../api/client";
import type { Problem } from "../../api/problem";
import { useSandbox } from "../../state/sandbox";
import { Panel } from "../../widgets/panel";
import { AnswerTable, type Cell } from "./answer-table";
import { SQL_EXAMPLES } from "./examples";
import styles from "./explore.module.css";
import { sqlOver, type Tables } from "./languages";
import { Notes } from "./notes";
import { useQueryAddress } from "./query-address";
import { QueryBench } from "./query-bench";
import { Refusal } from "./refusal";

type Rows = Answer<"/api/sandboxes/{id}/sql", "post">;

/** What operators have on record, in SQL. */
export default function SqlPage(props: { kinds: ReactNode }) {
  const { query } = useQueryAddress();
  const tables = useSql("SELECT table_name, column_name, data_type FROM duckdb_columns()").data;
  const language = useMemo(() => sqlOver(tables ? tablesOf(tables) : {}), [tables]);
  const { data, error, refetch, isFetching } = useSql(query);
  const remarks = useMemo(() => (error ? [{ text: error.message, isError: true }] : []), [error]);
  return (
    <QueryBench
      kinds={props.kinds}
      language={language}
      hint="SELECT ... FROM events"
      examples={SQL_EXAMPLES}
      remarks={remarks}
      again={refetch}
    >
      {error && <Refusal problem={error} />}
      {data && (
        <>
          <Notes notes={data.hints} hasAnswer={data.rows.length > 0} />
          <Panel
            title={`${data.rows.length.toLocaleString("en")} ${data.rows.length === 1 ? "row" : "rows"}${data.cut ? " (truncated)" : ""}`}
            side={<span className="dim">{isFetching ? "Running…" : "Run again to refresh"}</span>}
            flush
            className={styles.answer}
          >
            <SqlRows answer={data} />
          </Panel>
        </>
      )}
    </QueryBench>
  );
}

/** Asked once: records grow all the time, and a table that changes cannot be read. */
function useSql(query: string) {
  const { id, details } = useSandbox();
  return useQuery<Rows, Problem>({
    queryKey: ["sql", id, query],
    queryFn: ({ signal }) =>
      ask("/api/sandboxes/{id}/sql", { ...details, signal, body: { query } }, "post"),
    enabled: query !== "",
    placeholderData: keepPreviousData,
    refetchOnWindowFocus: false,
  });
}

function SqlRows(props: { answer: Rows }) {
  const names = props.answer.columns.map((column) => column.name);
  const rows = props.answer.rows as Cell[][];
  return props.answer.vertical ? (
    <AnswerTable
      label="Query result"
      columns={["", ...rows.map((_, i) => String(i + 1))]}
      rows={names.map((name, i) => [name, ...rows.map((row) => row[i] ?? null)])}
    />
  ) : (
    <AnswerTable label="Query result" columns={names} rows={rows} />
  );
}

function tablesOf(answer: Rows): Tables {
  const tables: Record<string, { name: string; type: string }[]> = {};
  for (const [table, name, type] of answer.rows as [string, string, string][]) {
    (tables[table] ??= []).push({ name, type });
  }
  return tables;
}
