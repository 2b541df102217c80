import { expect, it } from "vitest";
import { earlier } from "./trend";

const skew = "What is our largest clock skew?";

function trend(...values: number[]): Parameters<typeof earlier>[0] {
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
      panels: [{ title: skew, form: "table", target: "", severity: "ok", columns: [], rows }],
    },
  };
}

it("tells how the last run ended", () => {
  expect(earlier(trend(300, 0.08), skew, "")).toEqual({
    words: "End of previous run: 80ms",
    values: "Earlier runs, oldest first: 5m, 80ms",
  });
});

it("does not take the run that is shown for an earlier one", () => {
  expect(earlier(trend(300, 0.08), skew, "run-1")?.words).toContain("5m");
  expect(earlier(trend(300), skew, "run-0")).toBeUndefined();
});

it("says nothing before the first run", () => {
  expect(earlier({ runs: [], dashboard: null }, skew, "")).toBeUndefined();
  expect(earlier(trend(), skew, "")).toBeUndefined();
});
