import { Button } from "@mantine/core";
import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import { Severity } from "../../widgets/severity";
import type { Draft } from "./draft";
import { list } from "./format";
import { incidentLines, withIncident } from "./history-draft";
import { minute } from "./plot-layout";
import styles from "./rules.module.css";

/** The probable incidents, which the user can confirm, and the rules that caught each listed one. */
export function HistoryIncidents(props: {
  history: Schema<"TuningHistory">;
  draft: Draft;
  change: (change: Partial<Draft>) => void;
}) {
  const { incidents, probableIncidents } = props.history;
  const listed = incidentLines(props.draft.history);
  return (
    <>
      {probableIncidents.length > 0 && (
        <Panel title="Probable incidents" flush>
          <p className={styles.none}>
            These are not in your list. Add those that were real, and evaluate again.
          </p>
          <ul className={styles.runs}>
            {probableIncidents.map(({ from, to, rule, line }, i) => (
              <li key={i}>
                <span>
                  {minute(from)} to {minute(to)}, seen by <b>{rule}</b>
                </span>
                <Button
                  size="compact-xs"
                  variant="default"
                  disabled={listed.includes(line)}
                  onClick={() => {
                    props.change({ history: withIncident(props.draft.history, line) });
                  }}
                >
                  {listed.includes(line) ? "Added" : "Add to incidents"}
                </Button>
              </li>
            ))}
          </ul>
        </Panel>
      )}
      {incidents.length > 0 && (
        <Panel title="Listed incidents" flush>
          <ul className={styles.silent}>
            {incidents.map(({ from, to, title, caughtBy }, i) => (
              <li key={i}>
                <span>
                  {minute(from)} to {minute(to)} <b>{title}</b>
                </span>
                {caughtBy.length === 0 ? (
                  <Severity level="page" word="caught by no tested rule" />
                ) : (
                  <span>
                    <Severity level="ok" word="caught" /> by {list(caughtBy)}
                  </span>
                )}
              </li>
            ))}
          </ul>
        </Panel>
      )}
    </>
  );
}
