import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { monitoringOf } from "../../state/monitoring";
import type { useWork } from "../../state/work";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { Panel } from "../../widgets/panel";
import { Why } from "../../widgets/why";
import { WorkProgress } from "../../widgets/work-progress";
import { Find } from "./find";
import { Lost } from "./lost";
import styles from "./rules.module.css";
import { Wide } from "./wide";
import { list } from "./words";

type Report = Schema<"SearchReport">;

/** How far a search for blind spots is, and what it has found so far. */
export function SearchResult(props: { work: ReturnType<typeof useWork<"search">> }) {
  const { data, error, refetch, stop } = props.work;
  if (!data) {
    return <Lost problem={error} retry={refetch} />;
  }
  const { result, over, runs, problem, order } = data;
  return (
    <>
      {error && <Lost problem={error} retry={refetch} />}
      {!over && (
        <Panel title="Searching for blind spots">
          <WorkProgress done={result?.runs ?? 0} of={runs} what="runs" onStop={stop} />
          <p className={styles.small}>
            Each finding is shrunk before it is shown. The server runs one search at a time.
          </p>
        </Panel>
      )}
      {problem !== null && (
        <Panel title="The search could not run">
          <p>{problem}</p>
        </Panel>
      )}
      {result && (
        <>
          <p className={styles.verdict}>{verdict(result, over)}</p>
          <MonitoringNotes
            of={{ ...data, notes: [...(result.warnings ?? []), ...(data.notes ?? [])] }}
          />
          {result.findings.map((find) => (
            <Find key={find.name} find={find} monitoring={monitoringOf(order)} />
          ))}
          <Deaf report={result} />
          <Tried report={result} />
        </>
      )}
    </>
  );
}

function verdict({ findings, broken, runs, failure }: Report, isOver: boolean): string {
  if (failure !== undefined) {
    return `No alert can page: ${failure}`;
  }
  if (findings.length === 0) {
    return isOver ? `No blind spots found in ${plural(runs, "run")}.` : "No blind spots so far.";
  }
  const spots = plural(findings.length, "blind spot");
  return `${spots}: the SLO was violated without a page in ${broken} of ${plural(runs, "run")}.`;
}

/** Alerts that cannot help, whatever happens. */
function Deaf(props: { report: Report }) {
  const { noise, blind } = props.report;
  const remarks: ReactNode[] = [
    ...(noise.length === 0
      ? []
      : [`${list(noise)}: firing without any fault, so not counted as a page.`]),
    ...blind.map(({ alert, reason }) => `${alert}: ${reason}`),
  ];
  return remarks.length === 0 ? null : (
    <Panel title="Ineffective alerts in this scenario" flush>
      <ul className={styles.runs}>
        {remarks.map((remark, i) => (
          <li key={i}>{remark}</li>
        ))}
      </ul>
    </Panel>
  );
}

function Tried(props: { report: Report }) {
  const tried = props.report.tried.filter(({ runs }) => runs > 0);
  const never = props.report.tried.length - tried.length;
  return (
    <Panel
      title="Search coverage"
      flush
      side={
        <Why about="Search coverage">
          A search without findings does not prove that there are no blind spots. Each run injects
          one to four faults; another seed or more runs cover other combinations. An outage is an
          SLO violation. It is a blind spot if no alert pages within two minutes.
        </Why>
      }
    >
      <details className={styles.tried}>
        <summary>
          {plural(tried.length, "fault")} tested{never > 0 && `, ${never} untested`}
        </summary>
        <Wide label="Tested faults">
          <table className={styles.table}>
            <thead>
              <tr>
                <th scope="col">fault</th>
                <th scope="col">target</th>
                <th scope="col">runs</th>
                <th scope="col">outages</th>
                <th scope="col">undetected</th>
              </tr>
            </thead>
            <tbody>
              {tried.map(({ fault, target, strength, runs, outages, breaches }) => (
                <tr key={`${fault} ${target} ${strength}`}>
                  <th scope="row">
                    {fault} <span className={styles.range}>{strength}</span>
                  </th>
                  <td>{target}</td>
                  <td>{runs}</td>
                  <td>{outages}</td>
                  <td>{breaches}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </Wide>
      </details>
    </Panel>
  );
}
