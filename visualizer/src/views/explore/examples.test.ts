import { readFileSync } from "node:fs";
import { promQLLanguage, LanguageType } from "@prometheus-io/codemirror-promql/dist/esm/promql";
import { expect, it } from "vitest";
import { PROMQL_EXAMPLES, promqlExamples, SQL_EXAMPLES, sqlExamples } from "./examples";

it.each(PROMQL_EXAMPLES)("$about is valid PromQL", ({ query }) => {
  const errors: string[] = [];
  promQLLanguage(LanguageType.PromQL)
    .parser.parse(query)
    .iterate({
      enter: ({ type, from }) => {
        if (type.isError) {
          errors.push(query.slice(from));
        }
      },
    });
  expect(errors).toEqual([]);
});

it("every SQL example appears in the SQL guide", () => {
  const guide = readFileSync("../docs/simulation/sql.md", "utf8").replace(/ +$/gm, "");
  for (const { query } of SQL_EXAMPLES) {
    expect(guide).toContain(query);
  }
});

it("offers only the PromQL examples whose metrics exist", () => {
  expect(promqlExamples(["up", "quorum_writes_total"]).map(({ about }) => about)).toEqual([
    "Targets up, by job",
    "Store writes by result",
  ]);
});

it("offers no SQL examples for absent systems", () => {
  const queries = sqlExamples(["store", "client"]).map(({ query }) => query);

  expect(queries.join()).toContain("FROM conflicts");
  expect(queries.join()).not.toMatch(/raft_log|replication_status/);
});
