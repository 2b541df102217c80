import type { Machine } from "../../state/cluster-map";
import { type System, troubledLinks } from "./figures";
import { isLeading } from "./node-text";
import { byRole, isRunning, type Side, sidesOf } from "./partitions";
import type { FaultyLink, Scene } from "./scene";

/** The side of each running server. A role that no partition divides has one side. */
export type Division = ReadonlyMap<string, Side>;

/** What the servers of a system can still do on one side. */
export interface Caption {
  readonly text: string;
  readonly kind: "majority" | "cut off" | "lacking" | "plain";
}

export function divisionOf({ nodes, links }: Scene): Division {
  const sides = [...byRole(nodes).values()].flatMap((members) => sidesOf(members, links));
  return new Map(
    sides.flatMap((side) => side.nodes.filter(isRunning).map(({ name }) => [name, side] as const)),
  );
}

export const isCutOff = (division: Division, name: string) => division.get(name)?.isCutOff === true;

/** Whether the drawing of a partition already says that this link is cut. */
export function explains(division: Division, { from, to, cut }: FaultyLink): boolean {
  const isAcross = division.get(from) !== division.get(to);
  return cut && isAcross && (isCutOff(division, from) || isCutOff(division, to));
}

/** Whether a partition divides the servers, but spares the links of their clients. */
export function reachesBothSides(scene: Scene, division: Division): boolean {
  const clients = new Set(scene.picture?.clients.map(({ name }) => name));
  const isClientCutOff = troubledLinks(scene).some(
    ({ from, to, cut }) => cut && (clients.has(from) || clients.has(to)),
  );
  const isDivided = scene.nodes.some(({ name }) => isCutOff(division, name));
  return clients.size > 0 && isDivided && !isClientCutOff;
}

/** One caption for each side, the largest first; none while the system is whole. */
export function captionsOf({ servers }: System, division: Division): Caption[] {
  const sides = [...new Set(servers.flatMap(({ name }) => division.get(name) ?? []))];
  if (servers.every(isRunning) && !sides.some((side) => side.isCutOff)) {
    return [];
  }
  const captions = sides
    .sort((a, b) => b.nodes.length - a.nodes.length)
    .map((side) => {
      const present = servers.filter(({ name }) => division.get(name) === side);
      return captionOf(side, present, servers.length);
    });
  return mergeRepeats(captions);
}

function captionOf(side: Side, present: readonly Machine[], total: number): Caption {
  const count = `${present.length} of ${total}`;
  const lacking = side.isCutOff ? "cut off" : "lacking";
  if (side.hasQuorum !== undefined) {
    return side.hasQuorum
      ? { text: `${count}, a majority`, kind: "majority" }
      : { text: `${count}, no majority`, kind: lacking };
  }
  if (present.some((node) => node.replicationRole) && !present.some(isLeading)) {
    return { text: `${count}, no primary`, kind: lacking };
  }
  if (side.isCutOff === undefined) {
    return { text: `${count} running`, kind: "plain" };
  }
  if (side.isCutOff) {
    return { text: `${count}, cut off`, kind: "cut off" };
  }
  // Most servers of the role are on this side, but a role can have several systems.
  const standing = 2 * present.length > total ? "a majority" : "connected";
  return { text: `${count}, ${standing}`, kind: "majority" };
}

/** Two sides are easy to compare, but five servers that are each alone get one caption. */
function mergeRepeats(captions: Caption[]): Caption[] {
  if (captions.length <= 2) {
    return captions;
  }
  return [...new Map(captions.map((each) => [each.text, each])).values()].map(({ text, kind }) => {
    const count = captions.filter((each) => each.text === text).length;
    return { text: count > 1 ? `${count} sides: ${text}` : text, kind };
  });
}
