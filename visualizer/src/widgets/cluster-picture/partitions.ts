import { duration } from "../../base/time";
import type { Machine } from "../../state/cluster-map";
import type { FaultyLink } from "./scene";

/** Nodes of one role that are drawn together. */
export interface Side {
  readonly nodes: readonly Machine[];
  /** Empty if there is nothing to point out. */
  readonly title: string;
  /** Undefined unless the nodes vote. */
  readonly hasQuorum?: boolean;
  /** Whether a partition separates these running nodes from a majority. */
  readonly isCutOff?: boolean;
}

/** The true links, or undefined to judge by the peers that nodes report as unreachable. */
type Links = readonly FaultyLink[] | undefined;

type AreLinked = (a: Machine, b: Machine) => boolean;

export const isRunning = (node: Machine) => node.status === "running";

export function byRole(nodes: readonly Machine[]): Map<string, Machine[]> {
  const roles = [...new Set(nodes.map((node) => node.role))];
  return new Map(roles.map((role) => [role, nodes.filter((node) => node.role === role)]));
}

/** Splits the nodes of one role into the sides of a partition, the largest first. */
export function sidesOf(members: readonly Machine[], links: Links): Side[] {
  const areLinked = linkTest(members, links);
  const running = members.filter(isRunning);
  const parts = componentsOf(running, areLinked);
  if (parts.length < 2) {
    return [{ nodes: members, title: "", ...quorumOf(running, areLinked) }];
  }
  const sides = parts.map((nodes, i) => {
    const quorum = quorumOf(nodes, areLinked);
    const count = quorum?.title ?? `${nodes.length} of ${members.length} nodes`;
    const isMajority = quorum?.hasQuorum ?? nodes.length * 2 > members.length;
    return { nodes, ...quorum, isCutOff: !isMajority, title: `Side ${i + 1} · ${count}` };
  });
  const others = members.filter((node) => !isRunning(node));
  return others.length > 0 ? [...sides, { nodes: others, title: "Not answering" }] : sides;
}

/** A leader needs direct links to a majority; messages are not relayed. */
function quorumOf(side: readonly Machine[], areLinked: AreLinked) {
  const [newest] = side
    .flatMap((node) => node.consensus ?? [])
    .sort((a, b) => b.commitIndex - a.commitIndex);
  const voters = newest?.voters ?? [];
  if (voters.length === 0) {
    return undefined;
  }
  const needed = Math.floor(voters.length / 2) + 1;
  const present = side.filter((node) => voters.includes(node.name) && !node.quarantined);
  const hasQuorum = present.some((a) => present.filter((b) => areLinked(a, b)).length >= needed);
  const lack =
    present.length < needed
      ? `fewer than the ${needed} needed`
      : "none reaches a majority directly";
  const verdict = hasQuorum
    ? "a majority, enough to elect a leader and commit writes"
    : `${lack}, so no new write can commit`;
  return { hasQuorum, title: `${present.length} of ${voters.length} voters: ${verdict}` };
}

/** The running nodes that are partitioned from the majority of their role; all if there is none. */
export function findPartitioned(nodes: readonly Machine[], links?: Links): ReadonlySet<string> {
  const partitioned = [...byRole(nodes).values()]
    .flatMap((members) => sidesOf(members, links))
    .flatMap((side) => (side.isCutOff ? side.nodes : []));
  return new Set(partitioned.map((node) => node.name));
}

/** For a larger role, the server lists only the cut links that have been used. */
const MAX_PEERS = 100;

/** Reports that a quarantined node is unreachable are ignored. */
function linkTest(nodes: readonly Machine[], links: Links): AreLinked {
  const quarantined = new Set(nodes.filter((node) => node.quarantined).map((node) => node.name));
  const known = nodes.length <= MAX_PEERS ? links : undefined;
  const cuts =
    known?.filter((link) => link.cut) ?? missesOf(nodes).filter(({ to }) => !quarantined.has(to));
  const peers = new Map(nodes.map((node) => [node.name, new Set<string>()]));
  for (const { from, to } of cuts) {
    peers.get(from)?.add(to);
    peers.get(to)?.add(from);
  }
  return (a, b) => peers.get(a.name)?.has(b.name) !== true;
}

function missesOf(nodes: readonly Machine[]) {
  return nodes.flatMap(({ name, misses }) =>
    misses.filter((to) => to !== name).map((to) => ({ from: name, to })),
  );
}

function componentsOf(nodes: readonly Machine[], areLinked: AreLinked): Machine[][] {
  let rest = [...nodes];
  const sides: Machine[][] = [];
  while (rest.length > 0) {
    const side = rest.splice(0, 1);
    for (const member of side) {
      side.push(...rest.filter((other) => areLinked(member, other)));
      rest = rest.filter((other) => !areLinked(member, other));
    }
    sides.push(side);
  }
  return sides.sort((a, b) => b.length - a.length);
}

const MAX_NAMED_LINKS = 4;

/** One line for each kind of trouble on links, except the cuts that the sides already show. */
export function linkNotes(
  sides: readonly Side[],
  links: Links,
  selected: string | undefined,
): string[] {
  const sideOf = new Map(sides.flatMap((side) => side.nodes.map((node) => [node.name, side])));
  const troubles =
    links?.map((link) => ({ ...link, text: faultText(link) })) ??
    missesOf(sides.flatMap((side) => side.nodes)).map((miss) => ({
      ...miss,
      cut: true,
      text: "Reported unreachable",
    }));
  const named = new Map<string, string[]>();
  for (const { from, to, cut, text } of troubles) {
    const [start, end] = [sideOf.get(from), sideOf.get(to)];
    const isRelevant = sideOf.has(selected ?? "")
      ? from === selected || to === selected
      : (start ?? end) !== undefined && !(cut && sides.length > 1 && start !== end);
    if (isRelevant) {
      const pairs = named.get(text) ?? [];
      pairs.push(`${from} → ${to}`);
      named.set(text, pairs);
    }
  }
  return [...named].map(([text, pairs]) => {
    const more = pairs.length - MAX_NAMED_LINKS;
    return `${text}: ${pairs.slice(0, MAX_NAMED_LINKS).join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
  });
}

export function faultText(link: FaultyLink): string {
  const effects = [
    ...(link.delaySeconds > 0 ? [`${duration(link.delaySeconds)} delay`] : []),
    ...(link.lossRatio > 0 ? [`${Math.round(link.lossRatio * 1000) / 10} % loss`] : []),
  ];
  return link.cut ? "Cut" : effects.join(", ") || "Impaired";
}
