import { expect, it } from "vitest";
import type { DashboardPanel } from "../../../widgets/dashboard";
import { withCounters } from "./vector-clocks";

it("shows each node's latest counter for each member", () => {
  const panel: DashboardPanel = {
    id: "",
    title: "",
    form: "table",
    target: "",
    severity: "ok",
    columns: ["a", "b"],
    rows: [{ label: "a", note: "", figures: [] }],
  };
  const series = [{ labels: { instance: "a:9000", member: "b" }, values: [7, 8, null] }];
  const [row] = withCounters(series, panel).rows;
  expect(row?.figures.map((reading) => reading.value)).toEqual([null, 8]);
});
