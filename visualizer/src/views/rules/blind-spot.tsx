import { Button } from "@mantine/core";
import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { stopwatch } from "../../base/time";
import type { Monitoring } from "../../state/monitoring";
import { useStart } from "../../state/start";
import { useOpenInEditor } from "../../state/scenario-draft";
import { CopyText } from "../../widgets/copy-text";
import { Panel } from "../../widgets/panel";
import { ErrorMessage } from "../../widgets/error-message";
import styles from "./rules.module.css";
import { SETTLE_SECONDS, list } from "./format";

/** An outage that triggered no page, with a scenario that reproduces it. */
export function BlindSpot(props: { finding: Schema<"SearchFinding">; monitoring: Monitoring }) {
  const { finding, monitoring } = props;
  const start = useStart();
  const edit = useOpenInEditor();
  const outageStart = finding.timeline.find(({ level }) => level === "violation")?.at ?? 0;
  const events = finding.timeline.filter(({ level }) => level !== "note");
  return (
    <Panel
      title={list(finding.kinds)}
      level="page"
      side={
        <span className="dim">
          {plural(finding.runs, "run")}, first with seed {finding.seed}
        </span>
      }
    >
      <div className={styles.blindSpot}>
        <ol className={styles.events} aria-label="Timeline">
          {events.map(({ at, level, text }) => (
            <li key={`${at} ${text}`} data-level={level}>
              <span className="dim">{stopwatch(at, 0)}</span> {text}
            </li>
          ))}
        </ol>
        {finding.silent.length > 0 && (
          <div>
            <p>Alerts that did not page:</p>
            <ul>
              {finding.silent.map(({ alert, reason }) => (
                <li key={alert}>
                  <b>{alert}</b>: {reason}
                </li>
              ))}
            </ul>
          </div>
        )}
        <details>
          <summary>
            {finding.smallest ? "Minimal reproducing scenario" : "Reproducing scenario"}
          </summary>
          <pre className={styles.advice} tabIndex={0} aria-label={`Scenario ${finding.name}`}>
            {finding.scenario}
          </pre>
        </details>
        <div className={styles.tools}>
          <Button
            size="compact-xs"
            loading={start.isPending}
            title="Reproduce this run and pause one minute into the outage"
            onClick={() => {
              start.mutate({
                scenario: finding.scenario,
                seed: finding.seed,
                monitoring,
                until: outageStart + SETTLE_SECONDS,
                view: "alerts",
              });
            }}
          >
            Reproduce
          </Button>
          <CopyText text={finding.scenario}>Copy scenario</CopyText>
          <Button
            size="compact-xs"
            variant="default"
            onClick={() => {
              edit(finding.name, finding.scenario);
            }}
          >
            Open in editor
          </Button>
        </div>
        {start.error && <ErrorMessage problem={start.error} />}
      </div>
    </Panel>
  );
}
