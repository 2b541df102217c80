import { expect, it } from "vitest";
import { offsetOf } from "./diagnostics";

it("finds the position in a message", () => {
  const query = "sum(\n  rate(up[5m)\n)";
  const offset = offsetOf('invalid parameter "query": 2:13: parse error: unexpected ")"', query);
  expect(query.slice(offset)).toBe(")\n)");
  expect(offsetOf("compares nothing (2:3)", query)).toBe(query.indexOf("rate"));
  expect(offsetOf("1:99: unexpected end", "up")).toBe(2);
});

it("returns undefined for a message without a position", () => {
  expect(offsetOf("there is no leader at 09:02", "up")).toBeUndefined();
});
