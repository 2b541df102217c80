import { Button, NativeSelect, Textarea } from "@mantine/core";
import type { Schema } from "../../api/client";
import { duration } from "../../base/time";
import { MonitoringFiles } from "../../widgets/monitoring-files";
import { Panel } from "../../widgets/panel";
import { Basis, doubtOf } from "./check";
import { type Incident, useAnalysis } from "./incidents";
import styles from "./incidents.module.css";
import { AnalysisState, Warnings } from "./messages";
import type { SavedRules } from "./saved-rules";
import { eventLabel } from "./times";

type Result = NonNullable<Schema<"IncidentRules">["result"]>;

const EXAMPLE = `groups:
  - name: availability
    rules:
      - alert: TargetDown
        expr: up == 0
        for: 1m
        labels: { severity: page }`;

const STATES: Record<Result["rules"][number]["state"], string> = {
  paged: "Paged",
  fired: "Fired without a page",
  pending: "Pending only",
  unrelated: "Fired regardless",
  untested: "Not tested",
  silent: "Silent",
};

const NOT_EXERCISED = "not exercised: ";

/** Evaluates the user's rules on the simulated incident. */
export function RuleCheck({ incident, saved }: { incident: Incident; saved: SavedRules }) {
  const analysis = useAnalysis(incident, "rules");
  const { text, monitoring, request, firstPage, setText, setMonitoring, setFirstPage } = saved;
  const result = analysis.status?.result;
  return (
    <div className={styles.stack}>
      <form
        className={styles.stack}
        onSubmit={(event) => {
          event.preventDefault();
          analysis.start({ ...request, ...(firstPage !== null && { firstPage }) });
        }}
      >
        <Textarea
          label="Alert rules"
          classNames={{ input: styles.code }}
          placeholder={EXAMPLE}
          rows={8}
          spellCheck={false}
          value={text}
          onChange={(event) => {
            setText(event.currentTarget.value);
          }}
        />
        <MonitoringFiles value={monitoring} onChange={setMonitoring} />
        <div className={styles.row}>
          <NativeSelect
            size="xs"
            label="Recorded first page"
            value={firstPage ?? ""}
            onChange={(event) => {
              const { value } = event.currentTarget;
              setFirstPage(value === "" ? null : Number(value));
            }}
          >
            <option value="">None: compare with the built-in rules</option>
            {incident.events
              .filter(({ detected }) => !detected)
              .map((event) => (
                <option key={event.row} value={event.row}>
                  {eventLabel(event)}
                </option>
              ))}
          </NativeSelect>
          <Button
            size="xs"
            type="submit"
            disabled={request.rules.length === 0}
            loading={analysis.isStarting}
          >
            Check the rules
          </Button>
        </div>
      </form>
      <AnalysisState of={analysis}>{result && <Verdict result={result} />}</AnalysisState>
    </div>
  );
}

function Verdict({ result }: { result: Result }) {
  const { delay, recordedDelay, builtInDelay } = result;
  const after = (seconds: number | null) => {
    if (seconds === null) {
      return "no page";
    }
    return `${duration(Math.abs(seconds))} ${seconds < 0 ? "before" : "after"} the first fault`;
  };
  return (
    <>
      <Warnings lines={result.warnings} />
      <Panel title="Result" {...doubtOf(result.check)}>
        <div className={styles.stack}>
          <h3 className={styles.verdict}>{result.verdict}</h3>
          <Basis check={result.check} verdict={result.verdict} />
          <ul className={styles.times}>
            {delay !== null && <li>These rules: {after(delay)}</li>}
            {recordedDelay !== null && <li>Recorded first page: {after(recordedDelay)}</li>}
            <li>Built-in rules: {after(builtInDelay)}</li>
          </ul>
          <div className={styles.scroll} role="region" aria-label="Rules" tabIndex={0}>
            <table className={styles.table}>
              <thead>
                <tr>
                  <th>Rule</th>
                  <th>Result</th>
                  <th>After the first fault</th>
                  <th>Detail</th>
                </tr>
              </thead>
              <tbody>
                {result.rules.map((rule, i) => (
                  <tr key={i}>
                    <th scope="row">{rule.name}</th>
                    <td data-status={rule.state}>
                      {rule.detail.startsWith(NOT_EXERCISED) ? "Not exercised" : STATES[rule.state]}
                    </td>
                    <td>
                      {rule.delay !== null && duration(rule.delay)}
                      {typeof rule.recordedDelay === "number" && (
                        <p className="dim">recorded: {after(rule.recordedDelay)}</p>
                      )}
                    </td>
                    <td>{rule.detail.replace(NOT_EXERCISED, "")}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </div>
        </div>
      </Panel>
    </>
  );
}
