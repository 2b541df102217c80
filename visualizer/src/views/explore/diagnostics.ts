import type { Diagnostic } from "@codemirror/lint";

export interface QueryMessage {
  readonly text: string;
  readonly isError: boolean;
}

/**
 * The offset in a query that a message refers to, from a 1-based `LINE:COLUMN:` prefix or
 * `(LINE:COLUMN)` suffix; undefined if it has neither.
 */
export function offsetOf(message: string, query: string): number | undefined {
  const found = /\b(\d+):(\d+): |\((\d+):(\d+)\)$/.exec(message);
  if (!found) {
    return undefined;
  }
  const line = Number(found[1] ?? found[3]);
  const column = Number(found[2] ?? found[4]);
  const before = query.split("\n").slice(0, line - 1);
  const start = before.reduce((sum, each) => sum + each.length + 1, 0);
  return Math.min(start + column - 1, query.length);
}

/** Converts messages to editor diagnostics, skipping those without a position. */
export function diagnosticsOf(messages: readonly QueryMessage[], query: string): Diagnostic[] {
  return messages.flatMap((message) => {
    const from = offsetOf(message.text, query);
    return from === undefined
      ? []
      : {
          from,
          to: endOfWord(query, from),
          severity: message.isError ? ("error" as const) : ("warning" as const),
          message: message.text,
        };
  });
}

/** Gives a diagnostic a nonzero width. */
function endOfWord(query: string, from: number): number {
  const length = /^\w+/.exec(query.slice(from))?.[0].length ?? 1;
  return Math.min(from + length, query.length);
}
