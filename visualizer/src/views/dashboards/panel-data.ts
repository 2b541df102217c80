import type { DataFrame } from "@grafana/data";
import type { Result } from "../../api/instant-query";
import { isRejection, type Prometheus, whyEmpty } from "./data-source";
import { framesOf, type QueryResult, seriesOf } from "./frames";
import type { PanelRequest, Query } from "./panel-request";
import { checkTransformations, transform } from "./transformations";

const MAX_SERIES = 500;

export interface PanelData {
  /** Empty if there is nothing to draw. */
  readonly frames: DataFrame[];
  /** The reasons for data missing from the frames. */
  readonly problems: readonly string[];
}

/** Runs the queries of a panel and transforms their results. */
export async function loadPanelData(
  request: PanelRequest,
  prometheus: Prometheus,
): Promise<PanelData> {
  checkTransformations(request.transformations);
  const results = await Promise.all(request.queries.map((query) => run(query, prometheus)));
  const problems = [...request.skipped, ...groupProblems(results)];
  const raw = framesOf(results);
  if (raw.length === 0) {
    return { frames: [], problems: problems.length > 0 ? problems : ["The panel has no queries"] };
  }
  const frames = (await transform(raw, request.transformations)).filter(
    ({ length, fields }) => length > 0 && fields.length > 0,
  );
  return {
    frames,
    problems: frames.length > 0 ? problems : [...problems, "The transformations removed all rows"],
  };
}

type Outcome = QueryResult & { readonly problem?: string };

async function run(query: Query, prometheus: Prometheus): Promise<Outcome> {
  const seconds = (millis: number) => String(millis / 1000);
  const { expr, end, range } = query;
  const times = range
    ? { start: seconds(range.start), end: seconds(end), step: seconds(range.step) }
    : { time: seconds(end) };
  try {
    const parameters = { query: expr, limit: String(MAX_SERIES + 1), ...times };
    const response = await prometheus<Result>(range ? "query_range" : "query", parameters);
    const series = seriesOf(response.data);
    if (series.length > MAX_SERIES) {
      const problem = `only the first ${MAX_SERIES} series are used; narrow the query`;
      return { query, series: series.slice(0, MAX_SERIES), problem };
    }
    if (series.length === 0) {
      return { query, series, problem: whyEmpty(response) };
    }
    return series.every(({ values }) => values.every(Number.isNaN))
      ? { query, series, problem: "all values are NaN, as from 0 / 0 or an idle histogram" }
      : { query, series };
  } catch (error) {
    if (isRejection(error)) {
      return { query, series: [], problem: error.message };
    }
    throw error;
  }
}

/** One line for each problem, with the queries that have it. */
function groupProblems(outcomes: readonly Outcome[]): string[] {
  const refIds = new Map<string, Set<string>>();
  for (const { query, problem } of outcomes) {
    if (problem !== undefined) {
      refIds.set(problem, (refIds.get(problem) ?? new Set<string>()).add(query.refId));
    }
  }
  return [...refIds].map(
    ([problem, ids]) => `${ids.size > 1 ? "Queries" : "Query"} ${[...ids].join(", ")}: ${problem}`,
  );
}
