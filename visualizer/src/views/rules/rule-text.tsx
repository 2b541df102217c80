import { yaml } from "@codemirror/lang-yaml";
import { NativeSelect } from "@mantine/core";
import { useCallback, useState } from "react";
import { useBuiltIns, withFiles } from "../../state/monitoring";
import { CodeEditor } from "../../widgets/code-editor";
import { diagnosticsOf, problemsIn } from "../../widgets/diagnostics";
import { Panel } from "../../widgets/panel";
import type { Draft } from "./draft";
import styles from "./rules.module.css";

const LANGUAGE = yaml();

/** The rule file editor. */
export function RuleText(props: {
  draft: Draft;
  /** The server's validation errors. */
  problems: readonly string[];
  change: (change: Partial<Draft>) => void;
}) {
  const { draft, problems, change } = props;
  const [selected, setSelected] = useState<string>();
  const shown =
    draft.rules.find(({ name }) => name === selected) ??
    draft.rules.find(({ name }) => problemsIn(name, problems).length > 0) ??
    draft.rules[0];
  const name = shown?.name ?? "rules";
  const text = shown?.text ?? "";
  const diagnose = useCallback(
    (edited: string) => diagnosticsOf(problemsIn(name, problems), edited),
    [name, problems],
  );
  const builtIn = useBuiltIns().files;
  return (
    <Panel
      title="Rules"
      flush
      className={styles.text}
      side={
        <div className={styles.tools}>
          {draft.rules.length > 1 && (
            <NativeSelect
              size="xs"
              aria-label="File to edit"
              value={name}
              data={draft.rules.map((file) => file.name)}
              onChange={(event) => {
                setSelected(event.currentTarget.value);
              }}
            />
          )}
          <NativeSelect
            size="xs"
            aria-label="Built-in rules"
            value=""
            onChange={(event) => {
              change({ rules: builtIn.filter((file) => file.name === event.currentTarget.value) });
            }}
          >
            <option value="" disabled>
              Load built-in rules
            </option>
            {builtIn.map((file) => (
              <option key={file.name}>{file.name}</option>
            ))}
          </NativeSelect>
        </div>
      }
    >
      <CodeEditor
        key={name}
        className={styles.code}
        label="Rules"
        hint="Paste a Prometheus rule file."
        text={text}
        language={LANGUAGE}
        diagnose={diagnose}
        onChange={(edited) => {
          if (edited !== text.replaceAll("\r\n", "\n")) {
            setSelected(name);
            change({ rules: withFiles(draft.rules, [{ name, text: edited }]) });
          }
        }}
        onRun={() => undefined}
      />
    </Panel>
  );
}
