import { NativeSelect, Textarea, TextInput } from "@mantine/core";
import { useMutation, useQuery } from "@tanstack/react-query";
import { callApi } from "../../api/client";
import { readText } from "../../base/read-text";
import { FileChip } from "../../widgets/monitoring-files";
import { OpenFile } from "../../widgets/open-file";
import type { Draft } from "./draft";
import { hasHistory, type HistoryDraft, lacksUpload } from "./history-draft";
import styles from "./history.module.css";

/** A browser cannot hold much more in one request. The server has its own limit. */
const MAX_UPLOAD_BYTES = 256 << 20;

/** Selects recorded metrics, and lists the incidents in them. */
export function HistoryForm(props: { draft: Draft; change: (change: Partial<Draft>) => void }) {
  const { draft, change } = props;
  const { history } = draft;
  const read = useMutation({
    mutationFn: readUpload,
    onSuccess: (file) => {
      change({ history: { ...history, source: "", upload: file.name }, historyFile: file });
    },
  });
  const chooseSource = (source: string) => {
    read.reset();
    change({ history: { ...history, source, upload: "" }, historyFile: null });
  };
  return (
    <div role="group" aria-label="History" className={styles.form}>
      <div className={styles.row}>
        <OpenFile
          size="xs"
          label="History file"
          title="Recorded metrics, such as an OpenMetrics file with timestamps"
          loading={read.isPending}
          onFile={(file) => {
            read.mutate(file);
          }}
        >
          Upload history
        </OpenFile>
        <SourceChoice source={history.source} onChange={chooseSource} />
        {history.upload !== "" && (
          <FileChip
            name={history.upload}
            onRemove={() => {
              chooseSource("");
            }}
          />
        )}
      </div>
      {read.error && (
        <p role="alert" className={styles.problem}>
          {read.error.message}
        </p>
      )}
      {lacksUpload(history, draft.historyFile) && (
        <p className={styles.problem}>
          Uploads are not stored. To evaluate, upload {history.upload} again or remove it.
        </p>
      )}
      {hasHistory(history) && (
        <Settings
          history={history}
          onChange={(next) => {
            change({ history: next });
          }}
        />
      )}
    </div>
  );
}

async function readUpload(file: File) {
  if (file.size > MAX_UPLOAD_BYTES) {
    throw new Error(`${file.name} is too large to upload. Use a configured source, or skew tune.`);
  }
  return readText(file);
}

function SourceChoice(props: { source: string; onChange: (source: string) => void }) {
  const { data } = useQuery({
    queryKey: ["history sources"],
    queryFn: () => callApi("/api/history-sources"),
    staleTime: 60_000,
  });
  const names = [...new Set([...(data?.sources ?? []), props.source])].filter(
    (name) => name !== "",
  );
  return names.length === 0 ? null : (
    <NativeSelect
      size="xs"
      aria-label="History source"
      data={[{ value: "", label: "no history source" }, ...names]}
      value={props.source}
      onChange={(event) => {
        props.onChange(event.currentTarget.value);
      }}
    />
  );
}

function Settings(props: { history: HistoryDraft; onChange: (history: HistoryDraft) => void }) {
  const { history, onChange } = props;
  const isUpload = history.upload !== "";
  const field = (name: "from" | "to" | "pageBudget" | "holdout" | "incidents") => ({
    size: "xs",
    value: history[name],
    onChange: (event: { currentTarget: { value: string } }) => {
      onChange({ ...history, [name]: event.currentTarget.value });
    },
  });
  return (
    <>
      <div className={styles.fields}>
        <TextInput label="From" placeholder={isUpload ? "first sample" : "1d"} {...field("from")} />
        <TextInput label="To" placeholder={isUpload ? "last sample" : "now"} {...field("to")} />
        <TextInput
          label="Page budget"
          title="The false pages that each rule may cause"
          placeholder="2/week"
          {...field("pageBudget")}
        />
        <TextInput
          label="Later period"
          title="The last part of the history, which takes no part in choosing a setting"
          placeholder="33%"
          {...field("holdout")}
        />
      </div>
      <Textarea
        label="Incidents"
        description="One per line, in UTC: FROM..TO [{matchers}] [maintenance] [# title]"
        placeholder={'2026-11-02T08:00..2026-11-02T09:30 {job="web"} # disk failure'}
        rows={3}
        resize="vertical"
        spellCheck={false}
        {...field("incidents")}
      />
    </>
  );
}
