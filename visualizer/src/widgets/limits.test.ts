import { expect, it } from "vitest";
import { type DashboardPanel, excess, type Reading } from "./dashboard";
import { bounds, rules } from "./limits";

const late = { side: "above", warn: 3, alert: 5, page: 5 } as const;
const drifting = { side: "away-from-zero", warn: 0.00005, alert: 0.0005 } as const;
const answered = { side: "below", warn: 0.7, alert: 0.5, page: 0.5 } as const;

function reading(value: number | null, unit: string, limits?: Reading["limits"]): Reading {
  return { value, unit, severity: "none", query: "", ...(limits && { limits }) };
}

it("lists each threshold once, at its highest severity", () => {
  expect(bounds(late).map(({ level }) => level)).toEqual(["warn", "page"]);
  expect(bounds(drifting).map(({ level }) => level)).toEqual(["warn", "alert"]);
});

it("computes how far a value exceeds its threshold", () => {
  expect(excess(reading(9, "seconds", late))).toBe(3);
  expect(excess(reading(-0.0001, "rate", drifting))).toBe(2);
  expect(excess(reading(0.35, "share", answered))).toBe(2);
  expect(excess(reading(2, "count", { side: "above", warn: 0, alert: 0, page: 0 }))).toBe(2);
  expect(excess(reading(2, "count"))).toBe(0);
});

it("lists the distinct thresholds of a panel", () => {
  const panel: DashboardPanel = {
    id: "",
    title: "",
    form: "table",
    target: "",
    severity: "ok",
    columns: ["lag", "drift", "name"],
    rows: ["a", "b"].map((label) => ({
      label,
      note: "",
      figures: [reading(1, "seconds", late), reading(0, "rate", drifting), reading(1, "count")],
    })),
  };
  expect(rules(panel)).toEqual([
    {
      of: "lag",
      bounds: [
        { level: "warn", text: "above 3s" },
        { level: "page", text: "above 5s" },
      ],
    },
    {
      of: "drift",
      bounds: [
        { level: "warn", text: "above 50 ppm" },
        { level: "alert", text: "above 500 ppm" },
      ],
    },
  ]);
  expect(rules({ ...panel, columns: [], rows: panel.rows.slice(0, 1) })[0]?.of).toBe("a");
});
