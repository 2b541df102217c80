import { useState } from "react";
import type { Schema } from "../../api/client";
import { CopyText } from "../../widgets/copy-text";
import { Panel } from "../../widgets/panel";
import { ScrollRegion } from "../../widgets/scroll-region";
import { Severity } from "../../widgets/severity";
import { count } from "./format";
import { episodesText, tallyText, timingText } from "./history-tally";
import styles from "./history.module.css";
import { minute } from "./plot-layout";
import shared from "./rules.module.css";
import { ThresholdChart } from "./threshold-chart";
import { caughtText, settingYaml, yamlValue } from "./threshold-setting";
import { byVerdict, Verdict } from "./verdicts";

type RuleHistory = Schema<"RuleHistory">;
type Tally = Schema<"HistoryTally">;
type Rule = ReturnType<typeof byVerdict>[number] & { history: RuleHistory };

/** What each rule did on the history. A rule opens to its charts and settings. */
export function HistoryRules(props: {
  history: Schema<"TuningHistory">;
  rules: readonly Schema<"JudgedRule">[];
}) {
  const { source, from, to, laterFrom, pageBudgetPerWeek } = props.history;
  const rules = byVerdict(props.rules).filter((rule): rule is Rule => rule.history !== undefined);
  const opened = rules.find(({ history }) => history.charts.length > 0) ?? rules[0];
  return (
    <Panel title="Rules on history" flush>
      <p className={shared.none}>
        {source}, {minute(from)} to {minute(to)} UTC. Budget of false notifications:{" "}
        {count(pageBudgetPerWeek)} per week and rule.{" "}
        {laterFrom === null
          ? "No later period was held back, so settings are measured on the data that chose them."
          : `The later period starts at ${minute(laterFrom)}.`}
      </p>
      {rules.map((rule, i) => (
        <RuleEntry
          key={i}
          rule={rule}
          startsOpen={rule === opened}
          budgetPerWeek={pageBudgetPerWeek}
        />
      ))}
    </Panel>
  );
}

function RuleEntry(props: { rule: Rule; startsOpen: boolean; budgetPerWeek: number }) {
  const { name, verdict, reason = "", history } = props.rule;
  const remarks = [...history.reasons, ...history.notes].filter((text) => !reason.includes(text));
  const episodes = episodesText(history.episodeCounts);
  // A chart is drawn when it is first shown, and then keeps its setting.
  const [wasOpened, setWasOpened] = useState(props.startsOpen);
  return (
    <details
      className={styles.rule}
      aria-label={name}
      open={props.startsOpen}
      onToggle={() => {
        setWasOpened(true);
      }}
    >
      <summary>
        <span className={styles.heading}>
          <b>{name}</b>
          <Verdict verdict={verdict} />
          <span>{resultText(history)}</span>
        </span>
      </summary>
      {wasOpened && (
        <div className={styles.evidence}>
          <p>{reason}</p>
          {episodes !== "" && <p>Episodes: {episodes}.</p>}
          {history.charts.map((chart, i) => (
            <ThresholdChart
              key={i}
              chart={chart}
              budgetPerWeek={props.budgetPerWeek}
              hasUndecided={(history.whole.undecidedPages ?? 0) > 0}
              recommendedExpr={history.options.find((option) => option.recommended)?.expr}
            />
          ))}
          {remarks.map((text, i) => (
            <p key={i}>{text}</p>
          ))}
          {history.recorded && (
            <p>
              Recorded in <code>ALERTS</code>: {tallyText(history.recorded)}.
            </p>
          )}
          {history.heldOut === false && (
            <p>The recommendation was chosen on the whole history, so no later period tests it.</p>
          )}
          {history.options.length > 0 && <Options name={name} options={history.options} />}
          {history.additionalRule && <AdditionalRule rule={history.additionalRule} />}
        </div>
      )}
    </details>
  );
}

function resultText({ tested, whole, recorded }: RuleHistory): string {
  if (tested) {
    return tallyText(whole);
  }
  return recorded ? `ALERTS: ${tallyText(recorded)}` : "no figures";
}

function AdditionalRule({ rule }: { rule: Schema<"AdditionalRule"> }) {
  const yaml = `alert: ${yamlValue(rule.alert)}\n${settingYaml(rule)}`;
  return (
    <>
      <p>
        <b>Additional rule</b>, to use beside this one: {tallyText(rule.whole)}.{" "}
        <CopyText text={yaml}>Copy rule</CopyText>
      </p>
      <pre className={shared.advice}>{yaml}</pre>
      {rule.caveats.map((text, i) => (
        <p key={i} className="dim">
          Caveat: {text}
        </p>
      ))}
    </>
  );
}

function Options({ name, options }: { name: string; options: RuleHistory["options"] }) {
  const hasLater = options.some(({ later }) => later !== null);
  const hasUndecided = options.some(({ whole }) => (whole?.undecidedPages ?? 0) > 0);
  const periods = hasLater ? ["earlier period", "later period"] : ["whole history"];
  return (
    <ScrollRegion label={`Settings of ${name}`}>
      <table className={shared.table}>
        <thead>
          <tr>
            <th scope="col" rowSpan={2}>
              setting
            </th>
            {periods.map((period) => (
              <th key={period} scope="colgroup" colSpan={3}>
                {period}
              </th>
            ))}
            <td rowSpan={2} />
          </tr>
          <tr>
            {periods.map((period) => (
              <TallyHeads key={period} hasUndecided={hasUndecided} />
            ))}
          </tr>
        </thead>
        <tbody>
          {options.map((option, i) => (
            <tr key={i}>
              <th scope="row">
                <div className={styles.option} title={option.expr}>
                  {option.label}, for {option.for} {option.current && <b>current</b>}{" "}
                  {option.recommended && <b>recommended</b>}{" "}
                  {option.givesUp && <Severity level="warn" word={`gives up ${option.givesUp}`} />}
                </div>
              </th>
              <TallyCells tally={option.earlier} />
              {hasLater && <TallyCells tally={option.later} />}
              <td>
                <CopyText text={settingYaml(option)}>Copy</CopyText>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}

function TallyHeads({ hasUndecided }: { hasUndecided: boolean }) {
  return (
    <>
      <th scope="col">caught</th>
      <th scope="col">time to detect</th>
      <th scope="col">{hasUndecided ? "false or undecided" : "false"} notifications per week</th>
    </>
  );
}

function TallyCells({ tally }: { tally: Tally | null }) {
  return typeof tally?.falsePagesPerWeek !== "number" ? (
    <td colSpan={3}>no data</td>
  ) : (
    <>
      <td>{caughtText(tally.caught, tally.incidents)}</td>
      <td>{timingText(tally)}</td>
      <td>{count(tally.falsePagesPerWeek)}</td>
    </>
  );
}
