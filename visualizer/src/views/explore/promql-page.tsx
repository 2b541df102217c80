import { SegmentedControl } from "@mantine/core";
import { type ReactNode, useMemo } from "react";
import { useSearchParams } from "wouter";
import { callApi } from "../../api/client";
import { queryInstant, type Sample } from "../../api/instant-query";
import { MAX_STEPS, queryRange, type SeriesTable } from "../../api/range-query";
import { stopwatch } from "../../base/time";
import { distinguish, selector, seriesNames } from "../../base/series-names";
import { earliestSeconds, startMillis } from "../../state/clock";
import { useSelectedTime, useWindowLength } from "../../state/selected-time";
import { useAtTime, useLive } from "../../state/queries";
import { useClock, useSandbox } from "../../state/sandbox";
import { Panel } from "../../widgets/panel";
import { TimeSeries } from "../../widgets/time-series";
import { ResultTable } from "./result-table";
import { promqlExamples } from "./examples";
import styles from "./explore.module.css";
import { promql } from "./languages";
import { Notes } from "./notes";
import { useUrlQuery } from "./url-query";
import { QueryEditor } from "./query-editor";
import { QueryError } from "./query-error";

const SCRAPE_SECONDS = 15;

/** More lines cannot be distinguished. */
const MAX_LINES = 50;

/** Runs PromQL queries at the selected time. */
export default function PromqlPage(props: { kindPicker: ReactNode }) {
  const { details, hasApplication } = useSandbox();
  const [search, setSearch] = useSearchParams();
  const isTable = search.get("as") === "table";
  const language = useMemo(() => promql(details), [details]);
  const { data, error, refetch } = usePromql(isTable);
  const metrics = useMetricNames();
  const messages = useMemo(
    () =>
      error
        ? [{ text: error.message, isError: true }]
        : (data?.notes ?? []).map((text) => ({ text, isError: false })),
    [data, error],
  );
  const count = data?.table?.series.length ?? data?.samples?.length ?? 0;
  return (
    <QueryEditor
      kindPicker={props.kindPicker}
      language={language}
      hint="sum by (job) (up)"
      examples={promqlExamples(metrics, hasApplication)}
      messages={messages}
      rerun={refetch}
    >
      {error && <QueryError problem={error} />}
      {data && (
        <>
          <Notes notes={data.notes} hasResult={count > 0} />
          <Panel
            title={count === 0 ? "No series at this time" : `${count.toLocaleString("en")} series`}
            side={
              <SegmentedControl
                size="xs"
                aria-label="Show as"
                data={["graph", "table"]}
                value={isTable ? "table" : "graph"}
                onChange={(as) => {
                  setSearch(
                    (old) => {
                      const next = new URLSearchParams(old);
                      next.set("as", as);
                      return next;
                    },
                    { replace: true },
                  );
                }}
              />
            }
            flush
            className={styles.result}
          >
            {count > 0 && data.table && <Graph table={data.table} />}
            {count > 0 && data.samples && <SampleTable samples={data.samples} />}
          </Panel>
        </>
      )}
    </QueryEditor>
  );
}

function useMetricNames(): readonly string[] {
  const { data } = useLive(
    ["metric names"],
    (details) =>
      callApi("/api/sandboxes/{id}/prometheus-virtual/api/v1/{path}", {
        ...details,
        path: { ...details.path, path: "label/__name__/values" },
      }),
    SCRAPE_SECONDS,
  );
  return (data?.data ?? []) as string[];
}

interface PromqlResult {
  readonly table?: SeriesTable;
  readonly samples?: readonly Sample[];
  readonly notes: readonly string[];
}

function usePromql(isTable: boolean) {
  const { query } = useUrlQuery();
  const clock = useClock();
  const [at] = useSelectedTime();
  const [length] = useWindowLength();
  const to = Math.min(at ?? Infinity, clock.virtualSeconds);
  return useAtTime<PromqlResult>(
    ["explore", query, isTable, length],
    async (details) => {
      if (query === "") {
        return { notes: [] };
      }
      if (isTable) {
        return queryInstant(details, query, startMillis(clock) / 1000 + to);
      }
      const table = await queryRange(
        details,
        query,
        startMillis(clock),
        to - length,
        to,
        MAX_STEPS,
        earliestSeconds(clock),
      );
      return { table, notes: table.notes ?? [] };
    },
    SCRAPE_SECONDS,
  );
}

function Graph(props: { table: SeriesTable }) {
  const { at, series } = props.table;
  const [, selectTime] = useSelectedTime();
  const to = at.at(-1) ?? 0;
  const lines = useMemo(() => {
    const shown = series.slice(0, MAX_LINES);
    const names = seriesNames(shown.map(({ labels }) => labels));
    return shown.map(({ values }, i) => ({ name: names[i] ?? "", values }));
  }, [series]);
  return (
    <div className={styles.graph}>
      {series.length > MAX_LINES && (
        <p className="dim">
          Showing the first {MAX_LINES} of {series.length} series. Aggregate them or switch to the
          table.
        </p>
      )}
      <div className={styles.plot}>
        <TimeSeries
          label="Query result"
          at={at}
          lines={lines}
          window={[at[0] ?? 0, to]}
          unit=""
          onChoose={selectTime}
        />
      </div>
    </div>
  );
}

function SampleTable(props: { samples: readonly Sample[] }) {
  const { samples } = props;
  const clock = useClock();
  const [at] = useSelectedTime();
  const { differing, common } = distinguish(samples.map(({ labels }) => labels));
  return (
    <>
      <p className={styles.common}>
        {Object.keys(common).length > 0 && (
          <>
            Common labels: <code>{selector(common)}</code>{" "}
          </>
        )}
        <span className="dim">at {stopwatch(at ?? clock.virtualSeconds)}</span>
      </p>
      <ResultTable
        label="Query result"
        columns={[...differing, "value"]}
        rows={samples.map(({ labels, value }) => [
          ...differing.map((name) => labels[name] ?? ""),
          Number.isNaN(Number(value)) ? value : Number(value),
        ])}
      />
    </>
  );
}
