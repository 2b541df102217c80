import { expect, it } from "vitest";
import type { Dashboard } from "../../../widgets/dashboard";
import { markersOf } from "./panels";

it("places a change at its virtual time", () => {
  const ago = { value: 40, unit: "seconds", severity: "none", query: "" } as const;
  const rows = [{ label: "web v2.0.0", note: "", figures: [ago] }];
  const dashboard: Dashboard = {
    name: "services",
    title: "",
    atMillis: 1_100_000,
    severity: "none",
    panels: [
      { id: "changes", title: "", form: "table", target: "", severity: "none", columns: [], rows },
    ],
  };
  expect(markersOf(dashboard, 1_000_000)).toEqual([{ at: 60, label: "web v2.0.0" }]);
  expect(markersOf({ ...dashboard, panels: [] }, 1_000_000)).toEqual([]);
});
