import type { Schema } from "../../api/client";
import type { NamedFile } from "../../state/monitoring";

/** The form state of recorded history. An empty text stands for the server's default. */
export interface HistoryDraft {
  /** The name of a configured source. */
  readonly source: string;
  /** The name of a file, instead of a source. */
  readonly upload: string;
  readonly from: string;
  readonly to: string;
  /** One on each line. */
  readonly incidents: string;
  readonly pageBudget: string;
  readonly holdout: string;
  readonly useRecorded: boolean;
}

type HistoryFields = Pick<Schema<"TuningOrder">, "history" | "pageBudget" | "holdout">;

export const NO_HISTORY = historyDraftOf({});

export function historyDraftOf(request: HistoryFields): HistoryDraft {
  const history =
    typeof request.history === "string" ? { source: request.history } : request.history;
  return {
    source: history?.source ?? "",
    upload: history?.upload?.name ?? "",
    from: String(history?.from ?? ""),
    to: String(history?.to ?? ""),
    incidents: history?.exclude?.join("\n") ?? "",
    pageBudget: request.pageBudget ?? "",
    holdout: request.holdout ?? "",
    useRecorded: history?.useRecorded ?? false,
  };
}

export function hasHistory({ source, upload }: HistoryDraft): boolean {
  return source !== "" || upload !== "";
}

/** Whether the form names a file whose text it does not have, as after a reload. */
export function lacksUpload({ upload }: HistoryDraft, file: NamedFile | null): boolean {
  return upload !== "" && upload !== file?.name;
}

/** The fields of a tuning request; none without a source or a file. */
export function historyFields(draft: HistoryDraft, file: NamedFile | null): HistoryFields {
  if (!hasHistory(draft)) {
    return {};
  }
  const from = draft.from.trim();
  const to = draft.to.trim();
  const pageBudget = draft.pageBudget.trim();
  const holdout = draft.holdout.trim();
  return {
    history: {
      ...(file?.name === draft.upload ? { upload: file } : { source: draft.source }),
      ...(from !== "" && { from }),
      ...(to !== "" && { to }),
      ...(draft.useRecorded && { useRecorded: true }),
      exclude: incidentLines(draft),
    },
    ...(pageBudget !== "" && { pageBudget }),
    ...(holdout !== "" && { holdout }),
  };
}

/** The incidents, without blank lines and comment lines. */
export function incidentLines({ incidents }: HistoryDraft): string[] {
  return incidents
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "" && !line.startsWith("#"));
}

export function withIncident(draft: HistoryDraft, line: string): HistoryDraft {
  return { ...draft, incidents: `${draft.incidents.trimEnd()}\n${line}`.trimStart() };
}
