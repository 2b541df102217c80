import { type EventGroup, MAX_GAP_SECONDS, messagePattern } from "../../state/event-groups";

/** Merges concurrent matching lines across nodes, newest start first, so that rows keep their order. */
export function digest(eventGroups: readonly EventGroup[], limit: number): EventGroup[] {
  const lines: EventGroup[] = [];
  const latest = new Map<string, number>();
  for (const group of eventGroups) {
    const { event, count, until } = group;
    const index = latest.get(messagePattern(event)) ?? -1;
    const line = lines[index];
    if (line && event.at - line.until <= MAX_GAP_SECONDS) {
      lines[index] = {
        event: line.event,
        count: line.count + count,
        until: Math.max(line.until, until),
      };
    } else {
      latest.set(messagePattern(event), lines.length);
      lines.push(group);
    }
  }
  return lines.slice(-limit).reverse();
}
