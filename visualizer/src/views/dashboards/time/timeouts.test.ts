import { expect, it } from "vitest";
import type { Row } from "../../../widgets/dashboard";
import { timeoutBar } from "./timeouts";

function row(...values: (number | null)[]): Row {
  return {
    label: "orders -> store",
    note: "",
    figures: values.map((value) => ({ value, unit: "count", severity: "ok", query: "" })),
  };
}

it("draws all timeouts on one scale", () => {
  const rows = [row(2, 0.5), row(4, null)];
  expect(rows.map((each) => timeoutBar(each, rows))).toEqual([
    { configured: 0.5, recommended: 0.125 },
    { configured: 1, recommended: 0 },
  ]);
});
