import { type EventGroup, MAX_GAP_SECONDS, messagePattern } from "../../state/event-groups";

/** Members without a majority vote again and again, which would bury all other events. */
const MAX_VOTES = 8;

/** Matching lines, with the nodes that logged them. */
interface Line extends EventGroup {
  readonly nodes: Set<string>;
}

/** Merges concurrent matching lines across nodes, newest start first, so that rows keep their order. */
export function digest(eventGroups: readonly EventGroup[], limit: number): Line[] {
  const lines: Line[] = [];
  const latest = new Map<string, number>();
  for (const group of eventGroups) {
    const { event, count, until } = group;
    const node = event.type === "log" ? event.node : "";
    const index = latest.get(messagePattern(event)) ?? -1;
    const line = lines[index];
    if (line && event.at - line.until <= MAX_GAP_SECONDS) {
      lines[index] = {
        event: line.event,
        nodes: line.nodes.add(node),
        count: line.count + count,
        until: Math.max(line.until, until),
      };
    } else {
      latest.set(messagePattern(event), lines.length);
      lines.push({ ...group, nodes: new Set([node]) });
    }
  }
  const votes = lines.filter(({ event }) => event.type === "log" && event.kind === "vote-decided");
  const oldVotes = new Set(votes.slice(0, -MAX_VOTES));
  return lines
    .filter((line) => !oldVotes.has(line))
    .slice(-limit)
    .reverse();
}
