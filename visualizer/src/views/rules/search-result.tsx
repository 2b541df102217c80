import type { ReactNode } from "react";
import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { monitoringOf } from "../../state/monitoring";
import type { useJob } from "../../state/job";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { Panel } from "../../widgets/panel";
import { ScrollRegion } from "../../widgets/scroll-region";
import { InfoPopover } from "../../widgets/info-popover";
import { JobProgress } from "../../widgets/job-progress";
import { BlindSpot } from "./blind-spot";
import { Unavailable } from "./unavailable";
import styles from "./rules.module.css";
import { list } from "./format";

type Report = Schema<"SearchReport">;

/** The progress and findings of a search for blind spots. */
export function SearchResult(props: { job: ReturnType<typeof useJob<"search">> }) {
  const { data, error, refetch, stop } = props.job;
  if (!data) {
    return <Unavailable problem={error} retry={refetch} />;
  }
  const { result, over, runs, problem, order } = data;
  return (
    <>
      {error && <Unavailable problem={error} retry={refetch} />}
      {!over && (
        <Panel title="Searching for blind spots">
          <JobProgress done={result?.runs ?? 0} of={runs} unit="runs" onStop={stop} />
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
          {over && <Gaps report={result} />}
          <MonitoringNotes
            of={{ ...data, notes: [...(result.warnings ?? []), ...(data.notes ?? [])] }}
          />
          {result.findings.map((finding) => (
            <BlindSpot key={finding.name} finding={finding} monitoring={monitoringOf(order)} />
          ))}
          <IneffectiveAlerts report={result} />
          <SearchCoverage report={result} />
        </>
      )}
    </>
  );
}

function verdict({ findings, broken, runs, failure, gaps = [] }: Report, isOver: boolean): string {
  if (failure !== undefined) {
    return `No alert can page: ${failure}`;
  }
  if (findings.length === 0) {
    const caveat = gaps.length > 0 ? ", but the search is incomplete" : "";
    return isOver
      ? `No blind spots found in ${plural(runs, "run")}${caveat}.`
      : "No blind spots so far.";
  }
  const spots = plural(findings.length, "blind spot");
  return `${spots}: the SLO was violated without a page in ${broken} of ${plural(runs, "run")}.`;
}

/** What happened too rarely to count as tested. Until the search is over, that can still change. */
function Gaps(props: { report: Report }) {
  const { gaps = [] } = props.report;
  return gaps.length === 0 ? null : (
    <Panel title="Not tested enough">
      {gaps.map(({ text, advice }) => (
        <p key={text}>
          {text} {advice}
        </p>
      ))}
    </Panel>
  );
}

/** Alerts that cannot detect any outage in this scenario. */
function IneffectiveAlerts(props: { report: Report }) {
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

function SearchCoverage(props: { report: Report }) {
  const tried = props.report.tried.filter(({ runs }) => runs > 0);
  const untested = props.report.tried.length - tried.length;
  return (
    <Panel
      title="Search coverage"
      flush
      side={
        <InfoPopover about="Search coverage">
          A search without findings does not prove that there are no blind spots. Each run injects
          one to four faults; another seed or more runs cover other combinations. An outage is an
          SLO violation. It is a blind spot if no alert pages within two minutes.
        </InfoPopover>
      }
    >
      <details className={styles.tried}>
        <summary>
          {plural(tried.length, "fault")} tested{untested > 0 && `, ${untested} untested`}
        </summary>
        <ScrollRegion label="Tested faults">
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
        </ScrollRegion>
      </details>
    </Panel>
  );
}
