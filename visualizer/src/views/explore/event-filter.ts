import { nodesOf, type SandboxEvent } from "../../api/event-stream";
import type { EventGroup } from "../../state/event-groups";

/** In ascending severity. */
export const LEVELS = ["debug", "info", "warn", "error"] as const;

export interface EventFilter {
  /** Keywords that must all occur, in any field. */
  readonly text: string;
  /** The minimum level; empty for all. */
  readonly level: string;
  /** A node or another log source; empty for all. */
  readonly source: string;
}

/** Applies a filter. Faults match every level. */
export function applyFilter(
  eventGroups: readonly EventGroup[],
  filter: EventFilter,
): readonly EventGroup[] {
  const words = filter.text.toLowerCase().split(/\s+/).filter(Boolean);
  const minLevel = LEVELS.findIndex((level) => level === filter.level);
  return eventGroups.filter(({ event }) => {
    const text = textOf(event);
    return (
      (filter.source === "" || nodesOf(event).includes(filter.source)) &&
      (event.type === "fault" || minLevel <= levelOf(event.level)) &&
      words.every((word) => text.includes(word))
    );
  });
}

function levelOf(level: string): number {
  const index = LEVELS.findIndex((each) => each === level);
  return index < 0 ? LEVELS.length : index;
}

function textOf(event: SandboxEvent): string {
  const parts =
    event.type === "log"
      ? [event.node, event.component, event.kind, event.message, event.text]
      : [event.kind, event.text, ...Object.values(event.fields)];
  return parts.join(" ").toLowerCase();
}

/** The equivalent SQL query over the complete log, which has no faults. */
export function asSql(filter: EventFilter): string {
  const quoted = (text: string) => `'${text.replaceAll("'", "''")}'`;
  const minLevel = LEVELS.findIndex((level) => level === filter.level);
  const conditions = [
    ...filter.text
      .split(/\s+/)
      .filter(Boolean)
      .map(
        (word) => `concat_ws(' ', node_id, component, kind, message) ILIKE ${quoted(`%${word}%`)}`,
      ),
    ...(minLevel > 0 ? [`level IN (${LEVELS.slice(minLevel).map(quoted).join(", ")})`] : []),
    ...(filter.source === "" ? [] : [`node_id = ${quoted(filter.source)}`]),
  ];
  const where = conditions.length === 0 ? "" : `\nWHERE ${conditions.join("\n  AND ")}`;
  return `SELECT time, node_id, level, component, message\nFROM events${where}\nORDER BY time DESC`;
}
