import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Problem } from "../../api/problem";
import { plural } from "../../base/plural";
import { ErrorMessage } from "../../widgets/error-message";
import { FileChip } from "../../widgets/monitoring-files";
import { OpenFile } from "../../widgets/open-file";
import { Panel } from "../../widgets/panel";
import { monitoringField } from "./audit";
import { AuditResult } from "./audit-result";
import { correctionsIn, type Draft, forBrowser } from "./corrections";
import { topOf, useDraft } from "./draft";
import { DraftGraph } from "./draft-graph";
import { NextSteps } from "./next-steps";
import { Questions } from "./questions";
import styles from "./system.module.css";
import { LIMITS } from "./upload-limits";
import { chosen, dropped } from "./uploads";

type State = ReturnType<typeof useDraft>;

/** Audits a system's files and drafts a scenario, as `skew audit` and `skew init --from` do. */
export default function SystemView() {
  const state = useDraft();
  const { files, corrections, audit, query, upload, correct } = state;
  const draft = files.length > 0 ? query.data : undefined;
  return (
    <div
      className={styles.page}
      aria-busy={audit.isFetching || query.isFetching || upload.isPending}
      onDragOver={(event) => {
        event.preventDefault();
      }}
      onDrop={(event) => {
        if (event.dataTransfer.files.length > 0) {
          event.preventDefault();
          upload.mutate(dropped(event.dataTransfer));
        }
      }}
    >
      <title>System · Skew</title>
      <h1>Audit your monitoring and draft your system</h1>
      <Files state={state} />
      {files.length > 0 && <AuditResult query={audit} />}
      <div className={styles.columns}>
        <div className={styles.stack}>
          {query.error && <Refusal problem={query.error} retry={query.refetch} />}
          {draft && <DraftGraph draft={draft} corrections={corrections} correct={correct} />}
        </div>
        <div className={styles.stack}>
          {draft && <Questions draft={draft} correct={correct} />}
          {draft && <Findings findings={draft.findings} />}
          {(draft !== undefined || corrections.length > 0) && <Corrections state={state} />}
          {draft && (
            <NextSteps
              draft={draft}
              audited={monitoringField(files, audit.data)}
              isStale={query.isFetching || audit.isFetching}
            />
          )}
        </div>
      </div>
    </div>
  );
}

function Files({ state: { files, leftOut, query, upload, remove } }: { state: State }) {
  const add = (...picked: File[]) => {
    upload.mutate(chosen(picked));
  };
  const skipped = upload.data?.skipped ?? [];
  const read = query.data && files.length > 0 ? `Read ${query.data.read}.` : "";
  return (
    <section
      className={styles.drop}
      aria-label="Files"
      data-empty={files.length === 0 || undefined}
    >
      <p>
        <b>Drop files or a folder here:</b> manifests, Compose files, alert rules, Prometheus and
        Alertmanager configurations, dashboards and saved metrics pages.
      </p>
      <div className={styles.row}>
        <OpenFile multiple size="xs" label="Files of your system" onFile={add}>
          Add files
        </OpenFile>
        <OpenFile multiple folder size="xs" label="Folder of your system" onFile={add}>
          Add a folder
        </OpenFile>
        {[...new Set(files.map(({ name }) => topOf(name)))].map((top) => (
          <FileChip
            key={top}
            name={top}
            onRemove={() => {
              remove(top);
            }}
          />
        ))}
        <span role="status">
          {query.isFetching ? `Drafting from ${plural(files.length, "file")}…` : read}
        </span>
      </div>
      {upload.error && <p role="alert">{upload.error.message}</p>}
      {skipped.length > 0 && <p role="alert">Too large, or not text: {skipped.join(", ")}</p>}
      {leftOut.length > 0 && (
        <details>
          <summary>
            {plural(leftOut.length, "file")} left out to stay within the limits, so the results may
            be incomplete
          </summary>
          <p className="dim">{leftOut.join(", ")}</p>
        </details>
      )}
      <p className="dim">
        The files, including <code>.env</code>, scripts and hidden folders, go to this server, which
        does not store, render or run them. Source code and the folders of tools, such as{" "}
        <code>.git</code>, are left out. For a chart, add the output of <code>helm template</code>{" "}
        as <code>manifests.yaml</code>. Up to {LIMITS}.
      </p>
    </section>
  );
}

function Refusal({ problem, retry }: { problem: Problem; retry: () => unknown }) {
  return problem.problems.length === 0 ? (
    <ErrorMessage problem={problem} retry={retry} />
  ) : (
    <Panel title="Cannot draft a system" level="alert">
      <div role="alert" className={styles.list}>
        {problem.problems.map((each, i) => (
          <code key={i}>{forBrowser(each)}</code>
        ))}
      </div>
    </Panel>
  );
}

function Findings({ findings }: Pick<Draft, "findings">) {
  return findings.length === 0 ? null : (
    <Panel title="Findings" level="warn">
      <ul className={styles.list}>
        {findings.map((finding) => (
          <li key={finding}>{finding}</li>
        ))}
      </ul>
    </Panel>
  );
}

function Corrections({ state: { corrections, correct, withdraw } }: { state: State }) {
  const [typed, setTyped] = useState("");
  return (
    <Panel title="Corrections">
      <div className={styles.stack}>
        {corrections.length > 0 && (
          <div className={styles.row}>
            {corrections.map((line) => (
              <FileChip
                key={line}
                name={line.replace(/ #.*/, "")}
                onRemove={() => {
                  withdraw(line);
                }}
              />
            ))}
          </div>
        )}
        <form
          className={styles.row}
          onSubmit={(event) => {
            event.preventDefault();
            correct(...correctionsIn(typed));
            setTyped("");
          }}
        >
          <TextInput
            size="xs"
            flex={1}
            aria-label="Correction"
            placeholder="users=200/s or web:search=20%"
            value={typed}
            onChange={(event) => {
              setTyped(event.currentTarget.value);
            }}
          />
          <Button size="xs" variant="default" type="submit" disabled={typed.trim() === ""}>
            Apply
          </Button>
        </form>
      </div>
    </Panel>
  );
}
