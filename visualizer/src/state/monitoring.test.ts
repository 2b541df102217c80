import { expect, test } from "vitest";
import { DEFAULT_MONITORING, monitoringOf, requestFields, withFiles } from "./monitoring";

test("defaults are omitted from requests", () => {
  expect(requestFields(DEFAULT_MONITORING)).toEqual({});
});

test("a job with one text and the alertmanager field keeps both", () => {
  const monitoring = monitoringOf({ rules: "groups: []", alertmanager: "route: {}" });

  expect(requestFields(monitoring)).toEqual({
    rules: [{ name: "rules", text: "groups: []" }],
    routing: "route: {}",
  });
});

test("a file that is added again replaces its old version in place", () => {
  const other = { name: "b", text: "" };

  expect(withFiles([{ name: "a", text: "old" }, other], [{ name: "a", text: "new" }])).toEqual([
    { name: "a", text: "new" },
    other,
  ]);
});
