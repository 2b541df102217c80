import { MantineProvider } from "@mantine/core";
import type { ComponentProps } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { Schema } from "../../api/client";
import { SearchResult } from "./search-result";

type Report = Schema<"SearchReport">;

const CLEAN: Report = {
  scenario: "orders",
  runs: 40,
  broken: 0,
  noise: [],
  blind: [],
  findings: [],
  tried: [],
  pairs: [],
};

const GAP = {
  subject: "failovers",
  text: "Failovers of mysql were not tested: its leader never changed.",
  advice: "Add a remedy that promotes a replica.",
};

function render(result: Report, over: boolean): string {
  const job = { data: { result, over, runs: 40, problem: null } };
  return renderToStaticMarkup(
    <MantineProvider>
      <SearchResult job={job as ComponentProps<typeof SearchResult>["job"]} />
    </MantineProvider>,
  );
}

it("calls a search with a gap incomplete, and says how to close the gap", () => {
  const page = render({ ...CLEAN, gaps: [GAP] }, true);

  expect(page).toContain("No blind spots found in 40 runs, but the search is incomplete.");
  expect(page).toContain(`${GAP.text} ${GAP.advice}`);
});

it("has no caveat without a gap", () => {
  const page = render({ ...CLEAN, gaps: [] }, true);

  expect(page).toContain("No blind spots found in 40 runs.");
  expect(page).not.toContain("Not tested enough");
});

it("names no gap that the remaining runs can close", () => {
  const page = render({ ...CLEAN, gaps: [GAP] }, false);

  expect(page).toContain("No blind spots so far.");
  expect(page).not.toContain(GAP.text);
});
