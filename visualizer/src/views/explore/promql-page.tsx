import { SegmentedControl } from "@mantine/core";
import { type ReactNode, useMemo } from "react";
import { useSearchParams } from "wouter";
import { queryInstant, type Sample } from "../../api/instant-query";
import { queryRange, type SeriesTable } from "../../api/range-query";
import { stopwatch } from "../../base/time";
import { useInstant } from "../../state/instant";
import { useShown } from "../../state/questions";
import { useClock, useSandbox } from "../../state/sandbox";
import { Panel } from "../../widgets/panel";
import { TimeSeries } from "../../widgets/time-series";
import { AnswerTable } from "./answer-table";
import { PROMQL_EXAMPLES } from "./examples";
import styles from "./explore.module.css";
import { promql } from "./languages";
import { Notes } from "./notes";
import { useQueryAddress } from "./query-address";
import { QueryBench } from "./query-bench";
import { Refusal } from "./refusal";
import { distinguish, selector, seriesNames } from "./series-names";

const WINDOW_SECONDS = 300;
const SCRAPE_SECONDS = 15;

/** More cannot be told apart. */
const MOST_LINES = 50;

/** Metrics at the instant that the page shows, and before it. */
export default function PromqlPage(props: { kinds: ReactNode }) {
  const { details } = useSandbox();
  const [search, setSearch] = useSearchParams();
  const isTable = search.get("as") === "table";
  const language = useMemo(() => promql(details), [details]);
  const { data, error, refetch } = usePromql(isTable);
  const remarks = useMemo(
    () =>
      error
        ? [{ text: error.message, isError: true }]
        : (data?.notes ?? []).map((text) => ({ text, isError: false })),
    [data, error],
  );
  const count = data?.table?.series.length ?? data?.samples?.length ?? 0;
  return (
    <QueryBench
      kinds={props.kinds}
      language={language}
      hint="sum by (job) (up)"
      examples={PROMQL_EXAMPLES}
      remarks={remarks}
      again={refetch}
    >
      {error && <Refusal problem={error} />}
      {data && (
        <>
          <Notes notes={data.notes} hasAnswer={count > 0} />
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
            className={styles.answer}
          >
            {count > 0 && data.table && <Graph table={data.table} />}
            {count > 0 && data.samples && <SampleTable samples={data.samples} />}
          </Panel>
        </>
      )}
    </QueryBench>
  );
}

interface PromqlAnswer {
  readonly table?: SeriesTable;
  readonly samples?: readonly Sample[];
  readonly notes: readonly string[];
}

function usePromql(isTable: boolean) {
  const { query } = useQueryAddress();
  const clock = useClock();
  const [at] = useInstant();
  const to = Math.min(at ?? Infinity, clock.virtualSeconds);
  const startMillis = Math.round(Date.parse(clock.date) - clock.virtualSeconds * 1000);
  return useShown<PromqlAnswer>(
    ["explore", query, isTable],
    async (details) => {
      if (query === "") {
        return { notes: [] };
      }
      if (isTable) {
        return queryInstant(details, query, startMillis / 1000 + to);
      }
      const table = await queryRange(details, query, startMillis, to - WINDOW_SECONDS, to);
      return { table, notes: table.notes ?? [] };
    },
    SCRAPE_SECONDS,
  );
}

function Graph(props: { table: SeriesTable }) {
  const { at, series } = props.table;
  const [, setInstant] = useInstant();
  const to = at.at(-1) ?? 0;
  const lines = useMemo(() => {
    const shown = series.slice(0, MOST_LINES);
    const names = seriesNames(shown.map(({ labels }) => labels));
    return shown.map(({ values }, i) => ({ name: names[i] ?? "", values }));
  }, [series]);
  return (
    <div className={styles.graph}>
      {series.length > MOST_LINES && (
        <p className="dim">
          Showing the first {MOST_LINES} of {series.length} series. Aggregate them or switch to the
          table.
        </p>
      )}
      <div className={styles.plot}>
        <TimeSeries
          label="Query result"
          at={at}
          lines={lines}
          window={[to - WINDOW_SECONDS, to]}
          unit=""
          onChoose={setInstant}
        />
      </div>
    </div>
  );
}

function SampleTable(props: { samples: readonly Sample[] }) {
  const { samples } = props;
  const clock = useClock();
  const [at] = useInstant();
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
      <AnswerTable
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
