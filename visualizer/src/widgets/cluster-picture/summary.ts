import type { Machine } from "../../state/cluster-map";
import { clustersOf, singletonsOf } from "./membership";
import { findPartitioned } from "./partitions";
import type { FaultyLink } from "./scene";

/** Summarizes a cluster in one line: its leaders and any anomalies. */
export function summary(nodes: readonly Machine[], links?: readonly FaultyLink[]): string {
  const leaders = nodes
    .filter((node) => node.status === "running" && node.consensus?.role === "leader")
    .sort((a, b) => (b.consensus?.term ?? 0) - (a.consensus?.term ?? 0));
  const hasVoters = nodes.some((node) => node.consensus);
  const parts = [nodes.length === 1 ? "1 node" : `${nodes.length} nodes`];
  if (leaders.length > 0) {
    parts.push(
      leaders.map((node) => `leader ${node.name} (term ${node.consensus?.term ?? 0})`).join(", "),
    );
  } else if (hasVoters) {
    parts.push("no leader");
  }
  const primaries = nodes.filter(
    (node) => node.status === "running" && node.replicationRole === "primary",
  );
  if (primaries.length > 0) {
    parts.push(primaries.map((node) => `primary ${node.name}`).join(", "));
  }
  if (primaries.length === 0 && nodes.some((node) => node.replicationRole)) {
    parts.push("no primary");
  }
  parts.push(...membershipParts(nodes));
  for (const status of ["down", "paused", "booting", "unreachable"] as const) {
    const count = nodes.filter((node) => node.status === status).length;
    if (count > 0) {
      parts.push(`${count} ${status}`);
    }
  }
  const quarantined = nodes.filter((node) => node.quarantined).length;
  if (quarantined > 0) {
    parts.push(`${quarantined} quarantined`);
  }
  const partitioned = findPartitioned(nodes, links).size;
  const stopped = new Set(
    nodes.filter((node) => node.status !== "running").map(({ name }) => name),
  );
  const misses = new Set(nodes.flatMap((node) => node.misses).filter((name) => !stopped.has(name)))
    .size;
  if (partitioned > 0) {
    parts.push(`${partitioned} partitioned`);
  } else if (misses > 0 && !nodes.some((node) => node.status === "unreachable")) {
    parts.push(`${misses} unreachable from peers`);
  }
  return parts.join(" · ");
}

function membershipParts(nodes: readonly Machine[]): string[] {
  const clusters = clustersOf(nodes).length;
  const hosts = [...singletonsOf(nodes).values()].flat();
  const noun = hosts.length > 1 ? "singletons" : "singleton";
  return [
    ...(clusters > 1 ? [`${clusters} clusters`] : []),
    ...(hosts.length > 0 ? [`${noun} on ${[...new Set(hosts)].join(" and ")}`] : []),
  ];
}
