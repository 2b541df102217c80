import { date, type Seconds, stopwatch } from "../../base/time";
import type { Incident, IncidentEvent } from "./incidents";

const MAX_LABEL_LENGTH = 70;

/** A time axis: its labels are round in UTC if the run has a date, and in virtual time if not. */
export interface Axis {
  /** Added to virtual time to get the position on the axis. */
  readonly origin: Seconds;
  readonly name: string;
  readonly format: (position: Seconds) => string;
}

export function axisOf({ start }: Pick<Incident, "start">): Axis {
  return start === null
    ? { origin: 0, name: "virtual time", format: (at) => stopwatch(at, 0) }
    : {
        origin: Date.parse(start) / 1000,
        name: "UTC",
        format: (at) => new Date(at * 1000).toISOString().slice(11, 19),
      };
}

/** A virtual time as the charts label it. */
export function runTime(incident: Pick<Incident, "start">, at: Seconds): string {
  const { origin, format } = axisOf(incident);
  return format(origin + at);
}

export function isInRun({ duration }: { duration: Seconds }, { at }: { at: Seconds }): boolean {
  return at >= 0 && at <= duration;
}

/** When a row happened in the replay; `at` is null if it did not. */
export interface SimulatedRow {
  readonly row: number;
  readonly at: Seconds | null;
}

/** The events in time order, at their simulated times where the replay has those. */
export function asSimulated<T extends { row: number; at: Seconds }>(
  events: readonly T[],
  rows: readonly SimulatedRow[],
): T[] {
  return events
    .flatMap((event) => {
      const { at } = rows.find(({ row }) => row === event.row) ?? event;
      return at === null ? [] : [{ ...event, at }];
    })
    .sort((one, other) => one.at - other.at);
}

/** Without the times of its steps, a compressed run only estimates where a row falls. */
export function timeHeading(
  { compressed }: Pick<Incident, "compressed">,
  rows: readonly SimulatedRow[],
): string {
  return compressed && rows.length === 0 ? "Scaled to the run" : "In the replay";
}

/** When an event was recorded. */
export function eventTime({
  datetime,
  offset,
}: Pick<IncidentEvent, "datetime" | "offset">): string {
  return datetime === null ? `T${offset < 0 ? "" : "+"}${stopwatch(offset, 0)}` : date(datetime);
}

/** An event as an option of a list. */
export function eventLabel(event: IncidentEvent): string {
  return `${eventTime(event)} ${event.message.slice(0, MAX_LABEL_LENGTH)}`;
}

/** The items that are at least a gap after the last one kept. */
export function spaced<T extends { at: Seconds }>(items: readonly T[], gap: Seconds): T[] {
  const kept: T[] = [];
  for (const item of items) {
    if (item.at >= (kept.at(-1)?.at ?? -Infinity) + gap) {
      kept.push(item);
    }
  }
  return kept;
}
