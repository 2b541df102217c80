import { Checkbox, NativeSelect, Textarea, TextInput } from "@mantine/core";
import { useMutation, useQuery } from "@tanstack/react-query";
import { callApi } from "../../api/client";
import { readText } from "../../base/read-text";
import { FileChip } from "../../widgets/monitoring-files";
import { OpenFile } from "../../widgets/open-file";
import type { Draft } from "./draft";
import { hasHistory, type HistoryDraft, lacksUpload } from "./history-draft";
import { readHistory } from "./history-upload";
import styles from "./history.module.css";
import { EPISODES_FILE } from "./review-file";

/** Selects recorded metrics, and lists the incidents in them. */
export function HistoryForm(props: { draft: Draft; change: (change: Partial<Draft>) => void }) {
  const { draft, change } = props;
  const { history } = draft;
  const names = history.uploads.join(", ");
  const read = useMutation({
    mutationFn: (files: File[]) => Promise.all(files.map(readHistory)),
    onSuccess: (files) => {
      const uploads = files.map(({ name }) => name);
      change({ history: { ...history, source: "", uploads }, historyFiles: files });
    },
  });
  const chooseSource = (source: string) => {
    read.reset();
    change({ history: { ...history, source, uploads: [], incidentFiles: [] }, historyFiles: [] });
  };
  return (
    <div role="group" aria-label="History" className={styles.form}>
      <div className={styles.row}>
        <OpenFile
          multiple
          size="xs"
          label="History files"
          title="OpenMetrics, Grafana CSV, query JSON, promtool tsdb dump or VictoriaMetrics exports"
          loading={read.isPending}
          onFile={(...files) => {
            read.mutate(files);
          }}
        >
          Upload history
        </OpenFile>
        <SourceChoice source={history.source} onChange={chooseSource} />
        {names !== "" && (
          <FileChip
            name={names}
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
      {lacksUpload(history, draft.historyFiles) && (
        <p className={styles.problem}>
          Uploads are not stored. To evaluate, upload {names} again or remove the history.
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
      {hasHistory(history) && draft.system === "" && draft.scenario === "" && (
        <Checkbox
          size="xs"
          label="Also simulate faults"
          checked={history.simulate}
          onChange={(event) => {
            change({ history: { ...history, simulate: event.currentTarget.checked } });
          }}
        />
      )}
    </div>
  );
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
  const isUpload = history.uploads.length > 0;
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
          title="The false pages and false warnings that each rule may cause"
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
        description={`One per line, in ${history.zone || "UTC"}: FROM..TO [{matchers}] [maintenance] [# title]`}
        placeholder={'2026-11-02T08:00..2026-11-02T09:30 {job="web"} # disk failure'}
        rows={3}
        resize="vertical"
        spellCheck={false}
        {...field("incidents")}
      />
      {history.incidentFiles.length > 0 && (
        <p className={styles.problem}>
          The incidents in {history.incidentFiles.join(", ")} are not stored. List them here to
          count them again.
        </p>
      )}
      <EpisodesFile
        text={history.episodes}
        onChange={(episodes) => {
          onChange({ ...history, episodes });
        }}
      />
    </>
  );
}

function EpisodesFile(props: { text: string; onChange: (text: string) => void }) {
  const read = useMutation({
    mutationFn: (file: File) => readText(file),
    onSuccess: ({ text }) => {
      props.onChange(text);
    },
  });
  return (
    <div className={styles.row}>
      <OpenFile
        size="xs"
        accept=".yaml,.yml"
        label="File of episodes"
        title={`The answers of earlier reviews, such as ${EPISODES_FILE}`}
        onFile={(file) => {
          read.mutate(file);
        }}
      >
        Upload answers
      </OpenFile>
      {props.text !== "" && (
        <FileChip
          name={EPISODES_FILE}
          onRemove={() => {
            props.onChange("");
          }}
        />
      )}
      {read.error && (
        <p role="alert" className={styles.problem}>
          {read.error.message}
        </p>
      )}
    </div>
  );
}
