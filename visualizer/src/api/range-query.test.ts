import { expect, it } from "vitest";
import { tableOf } from "./range-query";

it("leaves gaps for missing samples and NaN", () => {
  const start = Date.parse("2026-11-01T09:00:00Z");
  const values = [
    [start / 1000 + 30, "1.5"],
    [start / 1000 + 50, "NaN"],
    [start / 1000 + 60, "2"],
  ] as const;

  const table = tableOf({ result: [{ metric: { job: "etcd" }, values }] }, start, 3, 4, 10);

  expect(table.at).toEqual([30, 40, 50, 60]);
  expect(table.series).toEqual([{ labels: { job: "etcd" }, values: [1.5, null, null, 2] }]);
});
