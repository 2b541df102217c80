import type { Machine } from "../../state/cluster-map";
import { memberNotes } from "./membership";
import { hasWrongClock, isHealthy, isLeading } from "./node-text";
import { byRole, isRunning, type Side, sidesOf } from "./partitions";
import type { FaultyLink, Scene } from "./scene";

/** One card of the picture: a client, a server, or several that are alike. */
export interface Figure {
  /** The name of its first machine. */
  readonly id: string;
  readonly names: readonly string[];
  /** Empty for clients. */
  readonly servers: readonly Machine[];
  /** Empty if its machines are in several zones. */
  readonly zone: string;
  /** Its side of a partition. Side 0 has the most servers, and all machines without a side. */
  readonly side: number;
}

/** How many machines share a card, from the fewest to the most. */
export const GROUPINGS = ["none", "healthy", "alike", "across zones"] as const;

export type Grouping = (typeof GROUPINGS)[number];

export function figuresOf(scene: Scene, grouping: Grouping): Figure[] {
  const sideOf = sideIndexes(scene);
  const suspects = suspectsOf(scene, sideOf);
  const notes = memberNotes(scene.nodes);
  const zoneOf = (region: string) => (grouping === "across zones" ? "" : region);
  const figures = new Map<string, Figure>();
  const add = (kind: readonly unknown[], name: string, region: string, servers: Machine[]) => {
    const place = { zone: zoneOf(region), side: sideOf.get(name) ?? 0 };
    const key = JSON.stringify([place, grouping === "none" ? name : kind]);
    const figure = figures.get(key) ?? { id: name, names: [], servers: [], ...place };
    figures.set(key, {
      ...figure,
      names: [...figure.names, name],
      servers: [...figure.servers, ...servers],
    });
  };
  for (const node of scene.nodes) {
    const isSuspect = suspects.has(node.name);
    const isPlain = isHealthy(node) && !hasWrongClock(node) && !isSuspect;
    const standsAlone =
      isLeading(node) ||
      (node.member?.singletons.length ?? 0) > 0 ||
      formerRoleOf(scene, node.name) !== undefined ||
      (grouping === "healthy" && !isPlain);
    const kind = standsAlone
      ? [node.name]
      : [...conditionOf(node), isSuspect, notes.get(node.name)];
    add(kind, node.name, node.region, [node]);
  }
  for (const { name, region } of scene.picture?.clients ?? []) {
    add([], name, region, []);
  }
  return [...figures.values()];
}

/** The role of a server that led until it stopped answering. */
export function formerRoleOf({ picture }: Scene, server: string): string | undefined {
  return picture?.silentLeaders.find(({ name }) => name === server)?.role;
}

/** A server's copy of the key that the user has chosen or written. Any other key would distract. */
export function userCopyOf({ groups }: Scene, { role, copy }: Machine): Machine["copy"] {
  return groups?.some((group) => group.role === role && group.key === copy?.key) ? copy : undefined;
}

/** What the servers on one card must have in common, so that its text is true of each. */
function conditionOf(node: Machine): unknown[] {
  const clock = hasWrongClock(node) ? Math.sign(node.clockOffsetSeconds ?? 0) : 0;
  const role = node.consensus?.role ?? node.member?.status ?? node.replicationRole;
  return [node.role, node.status, node.quarantined, node.cordoned, role, clock];
}

/** The sides of each role that a partition divides. */
function dividedRoles({ nodes, links }: Scene): Side[][] {
  return [...byRole(nodes).values()]
    .map((members) => sidesOf(members, links).filter((side) => side.isCutOff !== undefined))
    .filter((sides) => sides.length > 1);
}

/** Whether a partition divides the servers, but spares the links of their clients. */
export function reachesBothSides(scene: Scene): boolean {
  const clients = new Set(scene.picture?.clients.map(({ name }) => name));
  const isCutOff = troubledLinks(scene).some(
    ({ from, to, cut }) => cut && (clients.has(from) || clients.has(to)),
  );
  return clients.size > 0 && dividedRoles(scene).length > 0 && !isCutOff;
}

function sideIndexes(scene: Scene): Map<string, number> {
  return new Map(
    dividedRoles(scene).flatMap((sides) =>
      sides.flatMap((side, index) => side.nodes.map(({ name }) => [name, index] as const)),
    ),
  );
}

/**
 * What each side can still do, with one line for each role that a partition divides or that has
 * lost a server. Without a partition, there is only side 0.
 */
export function sideCaptions({ nodes, links }: Scene): Map<number, string[]> {
  const captions = new Map<number, string[]>();
  for (const members of byRole(nodes).values()) {
    const [whole, ...others] = sidesOf(members, links).filter(({ nodes: some }) =>
      some.some(isRunning),
    );
    if (whole && (others.length > 0 || !members.every(isRunning))) {
      [whole, ...others].forEach((side, index) => {
        captions.set(index, [...(captions.get(index) ?? []), captionOf(side, members)]);
      });
    }
  }
  return captions;
}

function captionOf({ nodes, hasQuorum }: Side, members: readonly Machine[]): string {
  const running = nodes.filter(isRunning);
  const count = `${members[0]?.roleLabel ?? ""}: ${running.length} of ${members.length}`;
  if (hasQuorum !== undefined) {
    return `${count}, ${hasQuorum ? "a majority" : "no majority"}`;
  }
  const lacksPrimary = running.some((node) => node.replicationRole) && !running.some(isLeading);
  return lacksPrimary ? `${count}, no primary` : count;
}

/** The faults on links between running machines: the true ones, or else those that nodes report. */
export function troubledLinks(scene: Scene): FaultyLink[] {
  const named = (test: (node: Machine) => boolean) =>
    new Set(scene.nodes.filter(test).map(({ name }) => name));
  // A machine without power has no links, and peers ignore one that is quarantined.
  const silent = named((node) => node.status !== "running" && node.status !== "paused");
  const ignored = named((node) => node.quarantined);
  const links =
    scene.links ??
    scene.nodes.flatMap(({ name, misses }) =>
      misses
        .filter((peer) => !ignored.has(peer))
        .map((peer) => ({ from: peer, to: name, cut: true, delaySeconds: 0, lossRatio: 0 })),
    );
  return links.filter(({ from, to }) => from !== to && !silent.has(from) && !silent.has(to));
}

/** Whether any faulty link is more than a part of a partition's gap. */
export function hasFaultyLinks(scene: Scene): boolean {
  return suspectsOf(scene, sideIndexes(scene)).size > 0;
}

/** Of the two ends of each faulty link, the one with more such links. A gap needs no suspect. */
function suspectsOf(scene: Scene, sideOf: ReadonlyMap<string, number>): Set<string> {
  const links = troubledLinks(scene).filter(
    ({ from, to, cut }) => !cut || (sideOf.get(from) ?? 0) === (sideOf.get(to) ?? 0),
  );
  const counts = new Map<string, number>();
  for (const name of links.flatMap(({ from, to }) => [from, to])) {
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return new Set(
    links.map(({ from, to }) => ((counts.get(from) ?? 0) >= (counts.get(to) ?? 0) ? from : to)),
  );
}
