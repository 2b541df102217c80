import { plural } from "../../base/plural";
import { duration } from "../../base/time";
import type { Machine } from "../../state/cluster-map";
import { type Figure, stemOf, type System } from "./figures";
import { memberNotes } from "./membership";
import { absenceText, hasWrongClock, isHealthy, isLeading } from "./node-text";
import type { Scene } from "./scene";

/** One fact in the label of a figure. */
export interface Line {
  readonly kind: "name" | "state" | "failure" | "note" | "warning" | "clock" | "value" | "zone";
  readonly text: string;
  readonly title?: string;
}

/** The lines below the name of each server. */
export type Facts = ReadonlyMap<string, readonly Line[]>;

export function factsOf(scene: Scene): Facts {
  const notes = memberNotes(scene.nodes);
  const linesOf = (node: Machine): Line[] => {
    const formerRole = scene.picture?.silentLeaders.find(({ name }) => name === node.name)?.role;
    const copy = userCopyOf(scene, node);
    return [
      stateOf(node),
      ...(formerRole === undefined ? [] : [warning(`was the ${formerRole}`)]),
      ...(node.cordoned && isHealthy(node) ? [warning("cordoned")] : []),
      ...(notes.get(node.name) ?? []).map(({ text, isWarning }): Line =>
        isWarning ? warning(text) : { kind: "note", text },
      ),
      ...(hasWrongClock(node) ? [clockOf(node)] : []),
      ...(copy ? [valueOf(copy)] : []),
    ];
  };
  return new Map(scene.nodes.map((node) => [node.name, linesOf(node)]));
}

export function nameOf({ id, names, servers }: Figure): string {
  if (names.length === 1) {
    return id;
  }
  return servers.length === 0 ? plural(names.length, "client") : `${names.length} × ${stemOf(id)}`;
}

/** A server's copy of the key that the user has chosen or written. Any other key would distract. */
export function userCopyOf({ groups }: Scene, { role, copy }: Machine): Machine["copy"] {
  return groups?.some((group) => group.role === role && group.key === copy?.key) ? copy : undefined;
}

const warning = (text: string): Line => ({ kind: "warning", text });

/** The term of a voter is in its circle. */
function stateOf(node: Machine): Line {
  if (!isHealthy(node)) {
    const status = node.status === "off" ? "powered off" : node.status;
    return { kind: "failure", text: node.quarantined ? "quarantined" : status };
  }
  const state = node.consensus?.role ?? node.member?.status ?? node.replicationRole ?? node.status;
  return { kind: "state", text: node.member?.leader ? `${state} · leader` : state };
}

function clockOf(node: Machine): Line {
  const offset = node.clockOffsetSeconds ?? 0;
  const size = duration(Math.round(Math.abs(offset) * 1000) / 1000);
  return { kind: "clock", text: `${size} ${offset > 0 ? "ahead" : "behind"}` };
}

/** A value in an etcd member's log that is not committed follows in parentheses. */
function valueOf(copy: NonNullable<Machine["copy"]>): Line {
  if (copy.values.length === 0 && copy.replica === false) {
    return { kind: "value", text: absenceText(copy), title: `It is not meant to have ${copy.key}` };
  }
  const text = `${copy.key}: ${[...new Set(copy.values)].join(", ") || "no value"}`;
  const pending = copy.pending?.at(-1);
  return pending === undefined
    ? { kind: "value", text, title: text }
    : { kind: "value", text: `${text} (${pending}?)`, title: `${text}; not committed: ${pending}` };
}

/** A fact about some servers of a system that has no room for labels. */
export interface Remark {
  readonly line: Line;
  readonly names: readonly string[];
}

/** What sets servers apart: every fact but the states of those that only follow. */
export function remarksOf({ servers }: System, facts: Facts): Remark[] {
  const remarks = new Map<string, { line: Line; names: string[] }>();
  for (const node of servers) {
    for (const line of facts.get(node.name) ?? []) {
      if (line.kind !== "state" || !isPlain(node)) {
        const remark = remarks.get(line.text) ?? { line, names: [] };
        remark.names.push(node.name);
        remarks.set(line.text, remark);
      }
    }
  }
  return [...remarks.values()];
}

function isPlain(node: Machine): boolean {
  const isFollower = (node.consensus?.role ?? "follower") === "follower";
  return isFollower && (node.member?.status ?? "up") === "up" && !isLeading(node);
}
