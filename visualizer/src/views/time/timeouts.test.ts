import { expect, it } from "vitest";
import type { DashboardPanel, Row } from "../../widgets/dashboard";
import { timeoutBar, withTimeouts } from "./timeouts";

function row(...values: (number | null)[]): Row {
  return {
    label: "orders -> store",
    note: "",
    figures: values.map((value) => ({ value, unit: "count", severity: "ok", query: "" })),
  };
}

it("counts timed-out calls", () => {
  const panel: DashboardPanel = {
    id: "",
    title: "",
    form: "table",
    target: "",
    severity: "ok",
    columns: ["sent", "answered in time"],
    rows: [row(200.4, 0.75), row(0, null)],
  };
  const found = withTimeouts(panel);
  expect(found.columns.at(-1)).toBe("timed out");
  expect(found.rows.map((each) => each.figures.at(-1)?.value)).toEqual([50, null]);
});

it("draws all timeouts on one scale", () => {
  const rows = [row(2, 0.5), row(4, null)];
  expect(rows.map((each) => timeoutBar(each, rows))).toEqual([
    { configured: 0.5, recommended: 0.125 },
    { configured: 1, recommended: 0 },
  ]);
});
