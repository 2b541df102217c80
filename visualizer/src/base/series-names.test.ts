import { expect, it } from "vitest";
import { distinguish, selector, seriesNames } from "./series-names";

const UP = [
  { __name__: "up", job: "etcd", instance: "etcd-0:2379" },
  { __name__: "up", job: "etcd", instance: "etcd-1:2379" },
];

it("names series by their distinguishing labels", () => {
  expect(distinguish(UP)).toEqual({
    differing: ["instance"],
    common: { __name__: "up", job: "etcd" },
  });
  expect(seriesNames(UP)).toEqual(["etcd-0:2379", "etcd-1:2379"]);
});

it("names a single series by its full selector", () => {
  expect(seriesNames(UP.slice(0, 1))).toEqual(['up{job="etcd", instance="etcd-0:2379"}']);
  expect(selector({})).toBe("{}");
});

it("shows that a label is missing", () => {
  expect(seriesNames([{ job: "a" }, {}])).toEqual(["a", "–"]);
});
