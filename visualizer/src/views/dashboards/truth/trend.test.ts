import { expect, it } from "vitest";
import { earlierRuns } from "./trend";

const skew = "clock-skew";

function trend(...values: number[]): Parameters<typeof earlierRuns>[0] {
  const figures = values.map((value) => ({
    value,
    unit: "seconds",
    severity: "none" as const,
    query: "",
  }));
  const rows = [{ label: "now", note: "better", figures }];
  return {
    runs: values.map((_, i) => ({ sandbox: `run-${i}`, ended: "", verdict: null, medal: null })),
    dashboard: {
      name: "standup",
      title: "",
      atMillis: 0,
      severity: "ok",
      panels: [
        { id: skew, title: "", form: "table", target: "", severity: "ok", columns: [], rows },
      ],
    },
  };
}

it("reports the value at the end of the previous run", () => {
  expect(earlierRuns(trend(300, 0.08), skew, "")).toEqual({
    summary: "End of previous run: 80ms",
    values: "Earlier runs, oldest first: 5m, 80ms",
  });
});

it("excludes the current run", () => {
  expect(earlierRuns(trend(300, 0.08), skew, "run-1")?.summary).toContain("5m");
  expect(earlierRuns(trend(300), skew, "run-0")).toBeUndefined();
});

it("returns undefined without earlier runs", () => {
  expect(earlierRuns({ runs: [], dashboard: null }, skew, "")).toBeUndefined();
  expect(earlierRuns(trend(), skew, "")).toBeUndefined();
});
