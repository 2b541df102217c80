import { expect, it } from "vitest";
import type { Row } from "../../../widgets/dashboard";
import { columns, perMillion } from "./flow";

function bucket(label: string, value: number | null): Row {
  return { label, note: "", figures: [{ value, unit: "share", severity: "none", query: "" }] };
}

it("scales columns to the highest and ends with the no-response bucket", () => {
  const found = columns([
    bucket("up to 2.50 ms", 0.5),
    bucket("up to 100 ms", 0.25),
    bucket("never", 0.125),
  ]);
  expect(found.map((column) => column.label)).toEqual(["2.5ms", "100ms", "∞"]);
  expect(found.map((column) => column.height)).toEqual([1, 0.5, 0.25]);
});

it("has zero height without requests", () => {
  expect(columns([bucket("never", null)])[0]).toMatchObject({ fraction: null, height: 0 });
});

it("converts a loss ratio to parts per million", () => {
  expect(perMillion(0.00393)).toBe("3,930");
});
