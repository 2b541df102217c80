import type { Schema } from "../../api/client";
import { Panel } from "../../widgets/panel";
import { ScrollRegion } from "../../widgets/scroll-region";
import { Severity } from "../../widgets/severity";
import { InfoPopover } from "../../widgets/info-popover";
import { Estimated } from "./estimated";
import styles from "./rules.module.css";
import { delay, perWeek, percentage } from "./format";

/** The recall and time to detect of all rules together, by fault. */
export function FaultTable(props: { report: Schema<"TuningReport"> }) {
  const { all, against, firstBy, seeds, runs, scenario, matrix, groups = [] } = props.report;
  if (groups.length > 1) {
    return null; // one group's alert does not detect the fault of another
  }
  return (
    <Panel
      title="Recall and time to detect"
      flush
      side={
        <InfoPopover about="Recall and time to detect">
          Based on {runs} runs of {scenario} on seeds {seeds.first} to {seeds.last}, with one fault
          at a time. Every firing alert counts here, whether or not it is delivered, unless it also
          fires without the fault. p50 and p95 are percentiles of the time to detect. Brackets show
          95 % confidence intervals; more seeds narrow them.
        </InfoPopover>
      }
    >
      <ScrollRegion label="Faults">
        <table className={styles.table}>
          <thead>
            <tr>
              <th scope="col">fault</th>
              <th scope="col">detected</th>
              <th scope="col">time to detect, p50</th>
              <th scope="col">p95</th>
              <th scope="col">first alert</th>
            </tr>
          </thead>
          <tbody>
            {Object.entries(all.faults).map(([fault, { found, of, recall, p50, p95 }]) => {
              if (matrix?.some((row) => row.fault === fault && row.outcome === "not-tested")) {
                return (
                  <tr key={fault}>
                    <th scope="row">{fault}</th>
                    <td colSpan={4} className="dim">
                      not tested
                    </td>
                  </tr>
                );
              }
              const before = against?.all.faults[fault];
              return (
                <tr key={fault}>
                  <th scope="row">
                    <Severity
                      level={found === of ? "ok" : found === 0 ? "page" : "warn"}
                      word={
                        found === of
                          ? "always detected"
                          : found === 0
                            ? "missed"
                            : "sometimes detected"
                      }
                      iconOnly
                    />{" "}
                    {fault}
                  </th>
                  <td>
                    {found} of {of} <Estimated estimate={["", percentage(recall)[1]]} unit=" %" />
                    <Was>{before && `${before.found}`}</Was>
                  </td>
                  <td>
                    {delay(p50)}
                    <Was>{before && delay(before.p50)}</Was>
                  </td>
                  <td>
                    {delay(p95)}
                    <Was>{before && delay(before.p95)}</Was>
                  </td>
                  <td>{firstBy[fault] ?? <span className="dim">none</span>}</td>
                </tr>
              );
            })}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">no fault</th>
              <td colSpan={4}>
                <Estimated estimate={perWeek(all.falseAlarmsPerWeek)} /> false positives per week
                <Was>{against && perWeek(against.all.falseAlarmsPerWeek)[0]}</Was>
              </td>
            </tr>
          </tfoot>
        </table>
      </ScrollRegion>
    </Panel>
  );
}

/** The corresponding value for the comparison rules. */
function Was(props: { children: string | undefined }) {
  return props.children === undefined ? null : (
    <span className={styles.was}>, was {props.children}</span>
  );
}
