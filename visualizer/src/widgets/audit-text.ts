import type { Schema } from "../api/client";

/** A file and line, a server, or `assumed`. */
export function placeOf({ kind, source, line }: Schema<"FactOrigin">): string {
  if (kind === "assumed" || source === undefined) {
    return kind;
  }
  return line === undefined ? source : `${source}:${line}`;
}

/** Where the server has a page of the manual, such as `docs/alerts/audit.md#checks`. */
export function manualPathOf(page: string): string {
  return page.replace(/^docs\/(.*)\.md/, "/manual/$1.html");
}

/** Whom an alert reaches, in the words of `skew audit`. */
export function reachOf(
  alert: Pick<Schema<"Audit">["alerts"][number], "delivered" | "receivers">,
): string {
  const receivers = alert.receivers.join(", ");
  switch (alert.delivered) {
    case "yes":
      return receivers;
    case "no":
      return "no one";
    case "unknown":
      return receivers === "" ? "unknown" : `possibly ${receivers}`;
  }
}
