import { expect, it } from "vitest";
import { successorOf } from "./former-views";

it.each([
  ["truth", "", "dashboards?dashboard=skew%2Ftruth"],
  ["time", "at=90&window=300", "dashboards?at=90&window=300&dashboard=skew%2Ftime"],
  ["services", "compare=1d", "dashboards?compare=1d&dashboard=skew%2Fservices"],
  ["services", "dashboard=slo&at=5", "dashboards?dashboard=skew%2Fslo&at=5"],
  ["timeline", "at=5", undefined],
])("%s?%s leads to %s", (view, query, successor) => {
  expect(successorOf(view, new URLSearchParams(query))).toBe(successor);
});
