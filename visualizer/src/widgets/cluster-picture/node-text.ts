import { duration } from "../../base/time";
import type { Machine } from "../../state/cluster-map";

export function isHealthy(node: Machine): boolean {
  return node.status === "running" && !node.quarantined;
}

/** Whether it considers itself the leader or the primary. */
export function isLeading(node: Machine): boolean {
  const isLeader = node.consensus?.role === "leader" || node.member?.leader === true;
  return isHealthy(node) && (isLeader || node.replicationRole === "primary");
}

/** Only a process reports a version and other facts. */
export function hasProcess(node: Machine): boolean {
  return node.status === "running" || node.status === "paused";
}

export function stateText(node: Machine): string {
  if (!isHealthy(node)) {
    return node.quarantined ? "quarantined" : node.status;
  }
  const words = node.consensus
    ? [node.consensus.role, `term ${node.consensus.term}`]
    : [node.member?.status ?? node.replicationRole ?? node.status];
  return [
    ...words,
    ...(node.member?.leader ? ["leader"] : []),
    ...(node.cordoned ? ["cordoned"] : []),
  ].join(" · ");
}

/** Tells a replica that lacks a key from a node that is not meant to have it. */
export function absenceText(copy: NonNullable<Machine["copy"]>): string {
  return copy.replica === false ? "not a replica" : "no copy";
}

/** NTP keeps clocks within milliseconds. */
const HIGH_OFFSET_SECONDS = 0.1;

export function hasWrongClock(node: Machine): boolean {
  return Math.abs(node.clockOffsetSeconds ?? 0) >= HIGH_OFFSET_SECONDS;
}

/** Formats a signed clock offset, rounded to milliseconds. */
export function offsetText(exact: number): string {
  const seconds = Math.round(exact * 1000) / 1000;
  if (seconds === 0) {
    return "±0";
  }
  return `${seconds < 0 ? "−" : "+"}${duration(Math.abs(seconds))}`;
}

export function timeOfDay(epochMillis: number): string {
  return new Date(epochMillis).toISOString().slice(11, 23);
}
