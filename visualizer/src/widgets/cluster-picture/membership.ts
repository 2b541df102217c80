import type { Machine } from "../../state/cluster-map";
import { isRunning } from "./partitions";

/** A line of a label about the membership of its server. */
export interface MemberNote {
  readonly text: string;
  readonly isWarning: boolean;
}

/** The servers that answer and belong to a cluster. A paused one acts on nothing. */
const activeMembers = (nodes: readonly Machine[]) =>
  nodes.filter((node) => isRunning(node) && (node.member?.members.length ?? 0) > 0);

const knows = (node: Machine, name: string) => node.member?.members.includes(name) === true;

/** The separate clusters that the running members have formed. Their members disown each other. */
export function clustersOf(nodes: readonly Machine[]): Machine[][] {
  let rest = activeMembers(nodes);
  const clusters: Machine[][] = [];
  while (rest.length > 0) {
    const cluster = rest.splice(0, 1);
    for (const member of cluster) {
      const belongs = (other: Machine) => knows(member, other.name) || knows(other, member.name);
      cluster.push(...rest.filter(belongs));
      rest = rest.filter((other) => !belongs(other));
    }
    clusters.push(cluster);
  }
  return clusters;
}

/** The names of the running servers on which each singleton runs. */
export function singletonsOf(nodes: readonly Machine[]): Map<string, string[]> {
  const hosts = new Map<string, string[]>();
  for (const node of nodes.filter(isRunning)) {
    for (const singleton of node.member?.singletons ?? []) {
      hosts.set(singleton, [...(hosts.get(singleton) ?? []), node.name]);
    }
  }
  return hosts;
}

/** What the label of each server says about its membership and its singletons. */
export function memberNotes(nodes: readonly Machine[]): Map<string, MemberNote[]> {
  const clusters = clustersOf(nodes);
  const singletons = singletonsOf(nodes);
  const warning = (text: string) => [{ text, isWarning: true }];
  const standingOf = (node: Machine): MemberNote[] => {
    const isListed = clusters.flat().some((other) => knows(other, node.name));
    if (!isRunning(node)) {
      return isListed ? warning("still a member") : [];
    }
    const own = clusters.find((cluster) => cluster.includes(node));
    if (own && clusters.length > 1) {
      return warning(`in a cluster of ${node.member?.members.length}`);
    }
    return own && node.misses.length > 0 ? warning(`cannot reach ${node.misses.length}`) : [];
  };
  const dutiesOf = ({ name }: Machine): MemberNote[] => {
    const own = [...singletons].filter(([, hosts]) => hosts.includes(name));
    const isDuplicate = own.some(([, hosts]) => hosts.length > 1);
    const names = own.length === 1 ? own[0]?.[0] : `${own.length} singletons`;
    const text = isDuplicate ? `${names} duplicated` : `runs ${names}`;
    return own.length > 0 ? [{ text, isWarning: isDuplicate }] : [];
  };
  return new Map(nodes.map((node) => [node.name, [...dutiesOf(node), ...standingOf(node)]]));
}
