import type { Machine } from "../../state/cluster-map";
import { byRole } from "./partitions";
import type { FaultyLink, Scene } from "./scene";

/** One place of the picture: a server, a client, or several where there is no room for each. */
export interface Figure {
  /** The name of its first machine. */
  readonly id: string;
  readonly names: readonly string[];
  /** Empty for clients. */
  readonly servers: readonly Machine[];
  /** Empty if its machines are in several zones. */
  readonly zone: string;
}

/** The servers that are drawn under one name. */
export interface System {
  readonly name: string;
  readonly servers: readonly Machine[];
}

const MAX_CLIENTS = 4;

/** `web` for `web-3`. */
export const stemOf = (name: string) => name.replace(/-\d+$/, "");

/** One system for each role. A role such as `service` has one for each name, such as `web`. */
export function systemsOf(nodes: readonly Machine[]): System[] {
  return [...byRole(nodes).values()].flatMap((members) =>
    [...new Set(members.map(({ name }) => stemOf(name)))].map((stem) => {
      const servers = members.filter(({ name }) => stemOf(name) === stem);
      return { name: stem === servers[0]?.role ? servers[0].roleLabel : stem, servers };
    }),
  );
}

/**
 * The figures of a system, zone by zone. If it has more servers than `limit`, neighbors share a
 * figure. The state of the servers plays no part, so that no fault moves one.
 */
export function figuresOf({ servers }: System, limit: number): Figure[] {
  return zonesOf(servers).flatMap((zone) => {
    const members = servers.filter(({ region }) => region === zone);
    const size = Math.ceil(servers.length / limit);
    return Array.from({ length: Math.ceil(members.length / size) }, (_, i) => {
      const block = members.slice(i * size, (i + 1) * size);
      return figureOf(block, block, zone);
    });
  });
}

/** A figure for each client, or else for each zone, or else for all. */
export function clientsOf({ picture }: Scene): Figure[] {
  const clients = picture?.clients ?? [];
  if (clients.length <= MAX_CLIENTS) {
    return clients.map((client) => figureOf([client], [], client.region));
  }
  const zones = zonesOf(clients);
  const clientsIn = (zone: string) => clients.filter(({ region }) => region === zone);
  return zones.length <= MAX_CLIENTS
    ? zones.map((zone) => figureOf(clientsIn(zone), [], zone))
    : [figureOf(clients, [], "")];
}

function figureOf(machines: readonly { name: string }[], servers: Machine[], zone: string): Figure {
  const names = machines.map(({ name }) => name);
  return { id: names[0] ?? "", names, servers, zone };
}

/** The zones to tell apart: none if there is only one. */
export function shownZonesOf({ nodes, picture }: Scene): string[] {
  const zones = zonesOf([...nodes, ...(picture?.clients ?? [])]);
  return zones.length > 1 ? zones : [];
}

/** In the order of the topology. */
function zonesOf(machines: readonly { region: string }[]): string[] {
  return [...new Set(machines.map(({ region }) => region))];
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
