import { expect, it } from "vitest";
import { manualPathOf, placeOf, reachOf } from "./audit-text";

it("says where a fact comes from", () => {
  expect(placeOf({ kind: "stated", source: "rules.yml", line: 4 })).toBe("rules.yml:4");
  expect(placeOf({ kind: "measured", source: "production" })).toBe("production");
  expect(placeOf({ kind: "assumed" })).toBe("assumed");
});

it("finds the page of a check in the manual", () => {
  expect(manualPathOf("docs/alerts/audit.md#checks")).toBe("/manual/alerts/audit.html#checks");
  expect(manualPathOf("docs/checks/zero-divisor.md")).toBe("/manual/checks/zero-divisor.html");
});

it("tells certain receivers from possible ones", () => {
  expect(reachOf({ delivered: "yes", receivers: ["chat", "pager"] })).toBe("chat, pager");
  expect(reachOf({ delivered: "unknown", receivers: ["chat"] })).toBe("possibly chat");
  expect(reachOf({ delivered: "unknown", receivers: [] })).toBe("unknown");
  expect(reachOf({ delivered: "no", receivers: [] })).toBe("no one");
});
