import { expect, it } from "vitest";
import { monitoringField } from "./audit";

const FILES = [{ name: "prometheus.yml", text: "rule_files: []" }];

it("sends the files with a map if the audit has read a Prometheus configuration", () => {
  const server = { kind: "stated", source: "prometheus.yml", line: 1 } as const;

  expect(monitoringField(FILES, { servers: [server] })).toEqual({ monitoring: FILES });
});

it("sends no files that cannot show what is loaded", () => {
  expect(monitoringField(FILES, { servers: [] })).toEqual({});
  expect(monitoringField(FILES, null)).toEqual({});
});
