import type { EventGroup } from "../../state/event-groups";
import type { Seconds } from "../../base/time";

/** A fault or operator action, by the scenario, the trainer or the on-call engineer. */
export interface Action {
  readonly id: string;
  readonly text: string;
  readonly at: Seconds;
  /** Undefined while ongoing, or if it has no end. */
  readonly until: Seconds | undefined;
  readonly refused: string | undefined;
  /** Whether the system answered it with an error; undefined without an answer. */
  readonly hasFailed?: boolean;
}

/** Extracts the actions from the events, newest first. */
export function actionsOf(eventGroups: readonly EventGroup[]): readonly Action[] {
  const actions: (Action & { readonly entry: string })[] = [];
  for (const { event } of eventGroups) {
    if (event.type === "log") {
      continue;
    }
    const entry = text(event.fields["entry"]);
    if (event.kind === "fault-cleared") {
      const index = actions.findIndex(
        (action) => action.entry === entry && action.until === undefined,
      );
      const action = actions[index];
      if (action) {
        actions[index] = { ...action, until: event.at };
      }
    } else if (event.kind === "act-done" || event.kind === "act-failed") {
      const index = actions.findIndex((action) => action.entry === entry);
      const action = actions[index];
      if (action) {
        actions[index] = { ...action, hasFailed: event.kind === "act-failed" };
      }
    } else {
      actions.unshift({
        id: event.id,
        entry,
        text: event.text,
        at: event.at,
        until: undefined,
        refused: event.kind === "fault-refused" ? text(event.fields["reason"]) : undefined,
      });
    }
  }
  return actions;
}

function text(value: unknown): string {
  return typeof value === "string" ? value : "";
}
