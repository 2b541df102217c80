import { UnstyledButton } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import { ScrollRegion } from "../../widgets/scroll-region";
import { Severity } from "../../widgets/severity";
import { Estimated } from "./estimated";
import styles from "./rules.module.css";
import { Settings } from "./settings";
import { delay, detectsAnyFault, perWeek, percentage } from "./format";

type Rule = Schema<"JudgedRule">;

/** The score of each rule, and alternative settings for the selected one. */
export function RuleTable(props: { report: Schema<"TuningReport"> }) {
  const { rules, untested = [] } = props.report;
  const listed = untested.filter(({ cause }) => cause !== "partial").map(({ rule }) => rule);
  const fired = rules.filter(({ name, silence }) => !silence && !listed.includes(name));
  const silent = rules.filter(
    ({ name, silence, verdict }) => silence && !verdict && !listed.includes(name),
  );
  const [chosen, setChosen] = useState<string>();
  const sweepable = rules.filter(({ tried }) => tried.length > 1);
  const shown =
    sweepable.find(({ name }) => name === chosen) ??
    sweepable.find(({ advice }) => advice) ??
    sweepable[0];
  return (
    <>
      <Panel title="Rules that fired" flush>
        {fired.length === 0 ? (
          <p className={styles.none}>No rule fired.</p>
        ) : (
          <ScrollRegion label="Rules that fired">
            <table className={styles.table}>
              <thead>
                <tr>
                  <th scope="col">rule</th>
                  <th scope="col">false positives per week</th>
                  <th scope="col">precision</th>
                  <th scope="col">detects</th>
                  <th scope="col">recall</th>
                  <th scope="col" title="Median time to detect">
                    p50
                  </th>
                  <th scope="col" title="95th percentile of the time to detect">
                    p95
                  </th>
                </tr>
              </thead>
              {fired.map((rule) => (
                <RuleRows
                  key={rule.name}
                  rule={rule}
                  isChosen={rule === shown}
                  choose={sweepable.includes(rule) ? setChosen : undefined}
                />
              ))}
            </table>
          </ScrollRegion>
        )}
      </Panel>
      {silent.length > 0 && (
        <Panel title="Rules that never fired" flush>
          <ul className={styles.silent}>
            {silent.map((rule) => (
              <li key={rule.name}>
                <b>
                  <Name rule={rule} choose={sweepable.includes(rule) ? setChosen : undefined} />
                </b>
                <span>
                  {rule.silence?.tested ? (
                    <Severity level="warn" word="could have fired" iconOnly />
                  ) : (
                    <Severity level="none" word="not tested" iconOnly />
                  )}{" "}
                  {rule.silence?.tested ? "" : "not tested: "}
                  {rule.silence?.reason}
                </span>
              </li>
            ))}
          </ul>
        </Panel>
      )}
      {shown && <Settings rule={shown} key={shown.name} />}
    </>
  );
}

/** One row for each fault that the rule detects. */
function RuleRows(props: {
  rule: Rule;
  isChosen: boolean;
  choose: ((name: string) => void) | undefined;
}) {
  const { rule } = props;
  const { score } = rule;
  const found = Object.entries(score.faults).filter(([, each]) => each.found > 0);
  const lines = Math.max(found.length, 1);
  const first = (
    <>
      <th scope="rowgroup" rowSpan={lines}>
        <Name rule={rule} choose={props.choose} />
      </th>
      <td rowSpan={lines}>
        {rule.heartbeat ? (
          "heartbeat"
        ) : score.alwaysOn ? (
          <>
            <Severity level="alert" iconOnly /> always firing
          </>
        ) : (
          <Estimated estimate={perWeek(score.falseAlarmsPerWeek)} />
        )}
      </td>
      <td rowSpan={lines}>
        <Estimated estimate={percentage(score.precision)} />
      </td>
    </>
  );
  return (
    <tbody data-chosen={props.isChosen || undefined}>
      {!detectsAnyFault(score) && (
        <tr>
          {first}
          <td colSpan={4} className="dim">
            no fault
          </td>
        </tr>
      )}
      {found.map(([fault, { recall, p50, p95 }], i) => (
        <tr key={fault}>
          {i === 0 && first}
          <td>{fault}</td>
          <td>
            <Estimated estimate={percentage(recall)} />
          </td>
          <td>{delay(p50)}</td>
          <td>{delay(p95)}</td>
        </tr>
      ))}
    </tbody>
  );
}

/** A rule's name, which opens its alternative settings if any were tested. */
function Name(props: { rule: Rule; choose: ((name: string) => void) | undefined }) {
  const { rule, choose } = props;
  return choose ? (
    <UnstyledButton
      className={styles.rule}
      title="Compare alternative thresholds and durations"
      onClick={() => {
        choose(rule.name);
        document.getElementById("settings")?.scrollIntoView({ block: "nearest" });
      }}
    >
      {rule.name}
    </UnstyledButton>
  ) : (
    rule.name
  );
}
