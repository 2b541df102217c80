import { yaml } from "@codemirror/lang-yaml";
import { NativeSelect } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useCallback } from "react";
import { ask } from "../../api/client";
import { tokenFor } from "../../state/tokens";
import { CodeEditor } from "../../widgets/code-editor";
import { marksOf, problemsIn } from "../../widgets/marks";
import { OpenFile } from "../../widgets/open-file";
import { Panel } from "../../widgets/panel";
import type { Draft } from "./draft";
import styles from "./rules.module.css";

const LANGUAGE = yaml();

/** The rule files that come with the program. */
export function useShipped() {
  const { data } = useQuery({
    queryKey: ["shipped rules"],
    queryFn: () => ask("/api/rules", { token: tokenFor("server") }),
    staleTime: Infinity,
  });
  return data?.files ?? [];
}

/** Where rules are chosen, pasted, or read from a file. */
export function RuleText(props: {
  draft: Draft;
  /** What a server found wrong in them. */
  problems: readonly string[];
  change: (change: Partial<Draft>) => void;
}) {
  const { draft, problems, change } = props;
  const diagnose = useCallback(
    (text: string) => marksOf(problemsIn("rules", problems), text),
    [problems],
  );
  const shipped = useShipped();
  const known = shipped.find(({ text }) => text === draft.rules);
  return (
    <Panel
      title="Rules"
      flush
      className={styles.text}
      side={
        <div className={styles.tools}>
          <NativeSelect
            size="xs"
            aria-label="Rule file"
            value={known?.name ?? ""}
            onChange={(event) => {
              const name = event.currentTarget.value;
              change({ rules: shipped.find((file) => file.name === name)?.text ?? "" });
            }}
          >
            {!known && <option value="">custom</option>}
            {shipped.map(({ name }) => (
              <option key={name}>{name}</option>
            ))}
          </NativeSelect>
          <OpenFile
            size="xs"
            accept=".yml,.yaml,.rules"
            onFile={(file) => {
              void file.text().then((rules) => {
                change({ rules });
              });
            }}
          >
            Open file
          </OpenFile>
        </div>
      }
    >
      <CodeEditor
        className={styles.code}
        label="Rules"
        hint="Paste a Prometheus rule file."
        text={draft.rules}
        language={LANGUAGE}
        diagnose={diagnose}
        onChange={(rules) => {
          if (rules !== draft.rules) {
            change({ rules });
          }
        }}
        onRun={() => undefined}
      />
    </Panel>
  );
}
