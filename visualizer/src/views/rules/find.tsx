import { Button } from "@mantine/core";
import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { stopwatch } from "../../base/time";
import type { Monitoring } from "../../state/monitoring";
import { useStart } from "../../state/start";
import { useEditing } from "../../state/written-scenario";
import { CopyText } from "../../widgets/copy-text";
import { Panel } from "../../widgets/panel";
import { Trouble } from "../../widgets/trouble";
import styles from "./rules.module.css";
import { LATER_SECONDS, list } from "./words";

/** An outage for which nobody was paged, with the least that causes it. */
export function Find(props: { find: Schema<"SearchFinding">; monitoring: Monitoring }) {
  const { find, monitoring } = props;
  const start = useStart();
  const edit = useEditing();
  const began = find.timeline.find(({ level }) => level === "violation")?.at ?? 0;
  const story = find.timeline.filter(({ level }) => level !== "note");
  return (
    <Panel
      title={list(find.kinds)}
      level="page"
      side={
        <span className="dim">
          {plural(find.runs, "run")}, first with seed {find.seed}
        </span>
      }
    >
      <div className={styles.find}>
        <ol className={styles.story} aria-label="Timeline">
          {story.map(({ at, level, text }) => (
            <li key={`${at} ${text}`} data-level={level}>
              <span className="dim">{stopwatch(at, 0)}</span> {text}
            </li>
          ))}
        </ol>
        {find.silent.length > 0 && (
          <div>
            <p>Alerts that did not page:</p>
            <ul>
              {find.silent.map(({ alert, reason }) => (
                <li key={alert}>
                  <b>{alert}</b>: {reason}
                </li>
              ))}
            </ul>
          </div>
        )}
        <details>
          <summary>
            {find.smallest ? "Minimal reproducing scenario" : "Reproducing scenario"}
          </summary>
          <pre className={styles.advice} tabIndex={0} aria-label={`Scenario ${find.name}`}>
            {find.scenario}
          </pre>
        </details>
        <div className={styles.tools}>
          <Button
            size="compact-xs"
            loading={start.isPending}
            title="Reproduce this run and pause one minute into the outage"
            onClick={() => {
              start.mutate({
                scenario: find.scenario,
                seed: find.seed,
                monitoring,
                until: began + LATER_SECONDS,
                view: "alerts",
              });
            }}
          >
            Reproduce
          </Button>
          <CopyText text={find.scenario}>Copy scenario</CopyText>
          <Button
            size="compact-xs"
            variant="default"
            onClick={() => {
              edit(find.name, find.scenario);
            }}
          >
            Open in editor
          </Button>
        </div>
        {start.error && <Trouble problem={start.error} />}
      </div>
    </Panel>
  );
}
