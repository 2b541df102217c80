import { Button, Textarea } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { withFiles } from "../../state/monitoring";
import { FileChip } from "../../widgets/monitoring-files";
import { Panel } from "../../widgets/panel";
import { Basis, doubtOf } from "./check";
import { type Incident, useActionItems, useAnalysis } from "./incidents";
import styles from "./incidents.module.css";
import { AttachFile, type ItemFile, namesFile } from "./item-files";
import { ItemButtons, ItemForms, PathSettings } from "./item-suggestions";
import { AnalysisState, Warnings } from "./messages";
import { Outcomes } from "./outcomes";
import type { SavedRules } from "./saved-rules";

interface Props {
  incident: Incident;
  saved: SavedRules;
  isShown: boolean;
}

const MAX_ITEMS = 5;

type Result = NonNullable<Schema<"IncidentWhatIf">["result"]>;

/** The items of the latest comparison, unless it was a search. */
function lastItems({ whatHelps, outcomes }: Result): string[] {
  return whatHelps === true ? [] : (outcomes ?? []).slice(1).map(({ item }) => item);
}

function sourceOfPages({ request, firstPage }: SavedRules): string {
  if (request.rules.length > 0) {
    return "the rules in the rule check";
  }
  return firstPage === null ? "the built-in rules" : "the recorded first page";
}

/** Compares the replay with changes to the system, its alerts or the response. */
export function ActionItems({ incident, saved, isShown }: Props) {
  const analysis = useAnalysis(incident, "what-if");
  const suggested = useActionItems(incident, isShown).data;
  const result = analysis.status?.result;
  const [typed, setTyped] = useState<string>();
  const [files, setFiles] = useState<readonly ItemFile[]>([]);
  const text = typed ?? (result ? lastItems(result).join("\n") : "");
  const items = text.split("\n").flatMap((line) => line.trim() || []);
  const setItems = (next: readonly string[]) => {
    setTyped([...new Set(next)].join("\n"));
  };
  const hasTooMany = items.length > MAX_ITEMS;
  const isBlocked = hasTooMany || analysis.isStarting;
  const start = (whatHelps: boolean) => {
    const { rules, ...monitoring } = saved.request;
    setTyped(text);
    analysis.start({
      ...monitoring,
      ...(rules.length > 0 && { rules }),
      ...(items.length > 0 && { items }),
      files: files.filter((file) => items.some((item) => namesFile(item, file))),
      firstPage: saved.firstPage === null ? "none" : `row-${saved.firstPage + 1}`,
      whatHelps,
    });
  };
  return (
    <div className={styles.stack}>
      <form
        className={styles.stack}
        onSubmit={(event) => {
          event.preventDefault();
          start(false);
        }}
      >
        <PathSettings settings={suggested?.settings ?? []} items={items} onChange={setItems} />
        <Textarea
          label="Action items"
          description={`One on each line. A new alert is compared with ${sourceOfPages(saved)}.`}
          error={hasTooMany && `Test at most ${MAX_ITEMS} items at a time.`}
          classNames={{ input: styles.code }}
          rows={4}
          spellCheck={false}
          value={text}
          onChange={(event) => {
            setTyped(event.currentTarget.value);
          }}
        />
        <div className={styles.row}>
          <ItemButtons offered={suggested?.items ?? []} items={items} onChange={setItems} />
        </div>
        <div className={styles.row}>
          <AttachFile
            onAttach={(file, item) => {
              setFiles(withFiles(files, [file]));
              setItems(items.some((each) => namesFile(each, file)) ? items : [...items, item]);
            }}
          />
          {files.map((file) => (
            <FileChip
              key={file.name}
              name={file.name}
              onRemove={() => {
                setFiles(files.filter((each) => each !== file));
                setItems(items.filter((item) => !namesFile(item, file)));
              }}
            />
          ))}
        </div>
        <ItemForms />
        <div className={styles.row}>
          <Button size="xs" type="submit" disabled={isBlocked || items.length === 0}>
            Test the items
          </Button>
          <Button
            size="xs"
            variant="light"
            title="Tries your items and all settings on the path of the cause, and ranks those that help"
            disabled={isBlocked}
            onClick={() => {
              start(true);
            }}
          >
            Find what would have helped
          </Button>
        </div>
      </form>
      <AnalysisState of={analysis}>
        {result?.outcomes && <Comparison result={result} />}
      </AnalysisState>
    </div>
  );
}

function Comparison({ result }: { result: Result }) {
  const outcomes = result.outcomes ?? [];
  const isSearch = result.whatHelps === true;
  // Any other verdict only repeats the table.
  const verdict = isSearch ? result.verdict : undefined;
  return (
    <>
      <Warnings lines={result.warnings} />
      <Panel
        title={isSearch ? "What would have helped" : "Each item on its own"}
        {...doubtOf(result.check)}
      >
        <div className={styles.stack}>
          {verdict !== undefined && <p className={styles.verdict}>{verdict}</p>}
          <Outcomes outcomes={outcomes} />
          <Basis check={result.check} verdict={verdict} />
        </div>
      </Panel>
    </>
  );
}
