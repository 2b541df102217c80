import { NativeSelect } from "@mantine/core";
import { useState } from "react";
import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import { ScrollRegion } from "../../widgets/scroll-region";
import { Severity } from "../../widgets/severity";
import { InfoPopover } from "../../widgets/info-popover";
import styles from "./rules.module.css";
import { delay } from "./format";

type Row = Schema<"MatrixRow">;

const OUTCOMES = {
  pages: { level: "ok", word: "pages" },
  warns: { level: "warn", word: "warns" },
  undelivered: { level: "alert", word: "not delivered" },
  missed: { level: "page", word: "missed" },
  "not-tested": { level: "none", word: "not tested" },
} as const;

/** Which alert fires for which fault, and how soon. Older reports have no matrix. */
export function FaultMatrix(props: { report: Schema<"TuningReport"> }) {
  const { matrix: rows = [], rules, plan = [] } = props.report;
  const groups = [...new Set(rows.map(({ group = "" }) => group))];
  const [chosen, setChosen] = useState(groups[0]);
  const matrix = rows.filter(({ group = "" }) => group === chosen);
  const fired = new Set(matrix.flatMap(({ alerts }) => alerts.map(({ rule }) => rule)));
  const columns = rules.map(({ name }) => name).filter((name) => fired.has(name));
  const planned = plan.flatMap(({ faults }) => faults);
  return matrix.length === 0 ? null : (
    <Panel
      title="Faults and alerts"
      flush
      side={
        <InfoPopover about="Faults and alerts">
          A cell shows the median time from the fault until the alert fires, in minutes and seconds.
          An alert pages if it has severity page or critical and is delivered. Alerts that detected
          no fault have no column.
        </InfoPopover>
      }
    >
      {groups.length > 1 && (
        <NativeSelect
          className={styles.more}
          size="xs"
          label="Independent group"
          data={groups.map((value) => ({ value, label: value || "(every group)" }))}
          value={chosen}
          onChange={(event) => {
            setChosen(event.currentTarget.value);
          }}
        />
      )}
      <ScrollRegion label="Fault-by-alert matrix">
        <table className={`${styles.table ?? ""} ${styles.matrix ?? ""}`}>
          <thead>
            <tr>
              <th scope="col">fault</th>
              <th scope="col">outcome</th>
              {columns.map((name) => (
                <th key={name} scope="col">
                  <span>{name}</span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {matrix.map(({ fault, outcome, alerts }) => (
              <tr key={fault}>
                <th scope="row" title={planned.find(({ name }) => name === fault)?.description}>
                  {fault}
                </th>
                <td>
                  <Severity {...OUTCOMES[outcome]} />
                </td>
                {columns.map((name) => (
                  <Cell key={name} alert={alerts.find(({ rule }) => rule === name)} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </ScrollRegion>
      <p className={styles.none}>
        Time until the alert fires (min:s): <Severity {...OUTCOMES.pages} />,{" "}
        <Severity {...OUTCOMES.warns} />, <Severity {...OUTCOMES.undelivered} />
      </p>
    </Panel>
  );
}

function Cell({ alert }: { alert: Row["alerts"][number] | undefined }) {
  return alert ? (
    <td title={alert.rule}>
      <Severity {...OUTCOMES[alert.outcome]} iconOnly /> {delay(alert.seconds)}
      {alert.found < alert.of && (
        <div className={styles.range}>
          {alert.found} of {alert.of}
        </div>
      )}
    </td>
  ) : (
    <td />
  );
}
