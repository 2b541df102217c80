import type { Answer, Schema } from "../api/client";
import type { Seconds } from "../base/time";
import { formatMatchers } from "./matchers";

export type Run = Schema<"Timeline">;
export type Alerts = Answer<"/api/sandboxes/{id}/alerts">;
export type Fault = Answer<"/api/sandboxes/{id}/faults">["faults"][number];

export type MarkKind = "fault" | "alert" | "election" | "act" | "claim";

/** Something that happened and that people look for. */
export interface Mark {
  readonly kind: MarkKind;
  readonly at: Seconds;
  /** When it was over: at once, or null while it lasts. */
  readonly until: Seconds | null;
  readonly text: string;
  /** Of alerts: how bad it is. */
  readonly severity?: Schema<"Severity">;
}

/** All marks of a run, in the order of time. */
export function marksOf(run: Run, alerts: Alerts, faults: readonly Fault[]): readonly Mark[] {
  return [
    ...faults.map(markOfFault),
    ...alerts.alerts.flatMap(markOfAlert),
    ...Object.entries(alerts.acknowledged).map(([fingerprint, { at, by }]) => {
      const alert = alerts.alerts.find((each) => each.fingerprint === fingerprint);
      return moment("act", at, `${by} acknowledged ${alert?.alertname ?? "an alert"}`);
    }),
    ...alerts.silences
      // One that was ended before it began never was.
      .filter(({ from, until }) => from <= alerts.virtualSeconds && from < until)
      .map(({ from, until, createdBy, matchers }): Mark => ({
        kind: "act",
        at: from,
        until,
        text: `${createdBy} silenced ${formatMatchers(matchers)}`,
      })),
    ...run.acts
      .filter(({ at }) => !run.landmarks.some((line) => line.node === AUDIT && line.at === at))
      .map(({ at, command }) => moment("act", at, plain(command))),
    ...run.landmarks
      .filter(({ kind }) => !kind.endsWith("-ended"))
      .map(({ at, node, message }) =>
        node === AUDIT ? moment("act", at, message) : moment("election", at, `${node} ${message}`),
      ),
    ...run.said.map(({ at, who, claim }) =>
      moment(
        "claim",
        at,
        claim === null ? `${who} requested a hint` : `${who} diagnosed: ${claim}`,
      ),
    ),
  ].sort((a, b) => a.at - b.at);
}

/** Who writes the lines about what operators' tools did. */
const AUDIT = "operator";

/** A command without the word that all of them begin with. */
export function plain(command: string): string {
  return command.replace(/^chaos /, "");
}

const moment = (kind: MarkKind, at: Seconds, text: string): Mark => ({ kind, at, until: at, text });

function markOfFault({ command, nodes, from, to }: Fault): Mark {
  const where = nodes.length === 0 ? "" : ` on ${listed(nodes)}`;
  return { kind: "fault", at: from, until: to, text: plain(command) + where };
}

function markOfAlert(alert: Schema<"Alert">): Mark[] {
  if (alert.firedAt === null) {
    return [];
  }
  return [
    {
      kind: "alert",
      at: alert.firedAt,
      until: alert.resolvedAt,
      text: `${alert.alertname}: ${alert.annotations["summary"] ?? ""}`,
      severity: severityOfAlert(alert),
    },
  ];
}

/** By its label, as rules set it. */
export function severityOfAlert(alert: Schema<"Alert">): Schema<"Severity"> {
  switch (alert.labels["severity"]) {
    case "page":
    case "critical":
      return "page";
    case "warn":
    case "warning":
    case "info":
      return "warn";
    case undefined:
    default:
      return "alert";
  }
}

const MOST_NAMES = 4;

/** A few names, and how many more there are. */
export function listed(names: readonly string[]): string {
  const more = names.length - MOST_NAMES;
  return names.slice(0, MOST_NAMES).join(", ") + (more > 0 ? ` and ${more} more` : "");
}

/** What began within so many seconds of an instant, then what was going on. */
export function marksAt(
  marks: readonly Mark[],
  at: Seconds,
  within: Seconds,
): { readonly began: readonly Mark[]; readonly lasting: readonly Mark[] } {
  const isNear = (mark: Mark) => Math.abs(mark.at - at) <= within;
  return {
    began: marks.filter(isNear),
    lasting: marks.filter(
      (mark) => !isNear(mark) && mark.at < at && (mark.until === null || mark.until > at),
    ),
  };
}

/** The next mark after an instant, or the last before it. */
export function neighbour(
  marks: readonly Mark[],
  at: Seconds,
  isForward: boolean,
): Mark | undefined {
  // An address has milliseconds, and a mark that it names is not another one.
  return isForward
    ? marks.find((mark) => mark.at > at + 0.001)
    : marks.findLast((mark) => mark.at < at - 0.001);
}
