import { expect, it } from "vitest";
import type { SandboxEvent } from "../../api/event-stream";
import { asSql, applyFilter } from "./event-filter";

const log = (id: string, node: string, level: string, message: string): SandboxEvent => ({
  type: "log",
  id,
  at: Number(id),
  timestamp: "",
  node,
  level,
  component: "etcd",
  kind: "leader-changed",
  message,
  fields: {},
});

const GROUPS = [
  log("1", "etcd-0", "info", "follows leader etcd-2"),
  log("2", "etcd-1", "warn", "knows no leader"),
  log("3", "store-0", "error", "disk is full"),
  { type: "fault", id: "4", at: 4, kind: "fault-injected", fields: { nodes: "etcd-1,etcd-2" } },
].map((event) => ({ event: event as SandboxEvent, count: 1, until: event.at }));

const ids = (filter: Partial<Parameters<typeof applyFilter>[1]>) =>
  applyFilter(GROUPS, { text: "", level: "", source: "", ...filter }).map(({ event }) => event.id);

it("filters by keywords, level and source", () => {
  expect(ids({})).toEqual(["1", "2", "3", "4"]);
  expect(ids({ text: "LEADER no" })).toEqual(["2"]);
  expect(ids({ level: "warn" })).toEqual(["2", "3", "4"]);
  expect(ids({ source: "etcd-1" })).toEqual(["2", "4"]);
});

it("translates a filter to SQL and escapes quotes", () => {
  expect(asSql({ text: "it's", level: "warn", source: "etcd-1" })).toBe(
    `SELECT time, node_id, level, component, message
FROM events
WHERE concat_ws(' ', node_id, component, kind, message) ILIKE '%it''s%'
  AND level IN ('warn', 'error')
  AND node_id = 'etcd-1'
ORDER BY time DESC`,
  );
});
