import { expect, it } from "vitest";
import type { Schema } from "../../api/client";
import { recommendation } from "./recommendations";

it("writes a recording once, however many added alerts read it", () => {
  const alert = (name: string) => ({
    file: "truth-health.yml",
    name,
    expr: "job:failed:ratio > 0.01",
    for: "30s",
    reads: [{ record: "job:failed:ratio", expr: "failed / all" }],
    score: { faults: {}, falseAlarms: 0 },
  });
  const report = { rules: [], additions: { partition: alert("Page"), delay: alert("Warn") } };

  const text = recommendation(report as unknown as Schema<"TuningReport">);

  expect(text.match(/- (record|alert): \S+/g)).toEqual([
    "- record: job:failed:ratio",
    "- alert: Page",
    "- alert: Warn",
  ]);
});
