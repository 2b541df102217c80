import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { filesOf } from "../../state/monitoring";
import type { useJob } from "../../state/job";
import { AuditDefects } from "../../widgets/audit-panel";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { Panel } from "../../widgets/panel";
import { JobProgress } from "../../widgets/job-progress";
import { Recommendations } from "./recommendations";
import { CoverageMap, GapsSoFar, Preview } from "./coverage-map";
import type { Draft } from "./draft";
import { FaultMatrix } from "./fault-matrix";
import { FaultTable } from "./fault-table";
import { Delivery, Requirements } from "./gate";
import { HistoryIncidents } from "./history-incidents";
import { HistoryRules } from "./history-rules";
import { OverlayGrids } from "./overlay-grid";
import { Review } from "./review";
import { StopAndReport } from "./stop-and-report";
import { Unavailable } from "./unavailable";
import { DetectionErrors } from "./detection-errors";
import { Noise } from "./noise";
import { RuleTable } from "./rule-table";
import styles from "./rules.module.css";
import { Untested } from "./untested";
import { AssumedBindings, Differences, Verdicts } from "./verdicts";
import { verdict } from "./format";

type Report = Schema<"TuningReport">;

/** The progress and result of a tuning job. */
export function TuningResult(props: {
  job: ReturnType<typeof useJob<"tuning">>;
  draft: Draft;
  onStarted: (id: string) => void;
  change: (change: Partial<Draft>) => void;
}) {
  const { data, error, refetch, stop } = props.job;
  if (!data) {
    return <Unavailable problem={error} retry={refetch} />;
  }
  const report: Report | null | undefined = data.result;
  const recommended = filesOf(data.betterFiles ?? data.better ?? undefined);
  const hasSimulation = !report?.history || report.runs > 0;
  const notes = [...new Set([...(data.notes ?? []), ...(report?.notes ?? [])])];
  return (
    <>
      {error && <Unavailable problem={error} retry={refetch} />}
      {!data.over && (
        <Panel title={data.runs === 0 ? "Evaluating the rules" : `Running ${data.scenario}`}>
          <JobProgress
            done={data.runsDone ?? 0}
            of={data.runs ?? 1}
            unit="runs"
            onStop={stop}
            stopLabel={data.gaps ? "Cancel" : "Stop"}
          />
          <p className={styles.small}>
            {data.runs !== 0 && "Each fault and routine event has its own runs. "}
            {data.gaps && "Their results can call for more. "}
            You can close this tab and return to the same URL for the result.
          </p>
          {data.gaps && <StopAndReport tuning={data.id} />}
        </Panel>
      )}
      {data.problem !== null && (
        <Panel title="No result">
          <p>
            After {data.done} of {plural(data.seeds, "seed")}: {data.problem}. Run the evaluation
            again to get a result.
          </p>
        </Panel>
      )}
      <Preview lines={data.preview} />
      {data.gaps && <GapsSoFar gaps={data.gaps} />}
      {report && (
        <>
          {report.audit && <AuditDefects audit={report.audit} />}
          <p className={styles.verdict}>{report.summary?.[0] ?? verdict(report)}</p>
          {report.summary?.slice(1).map((line) => (
            <p key={line} className={styles.summary}>
              {line}
            </p>
          ))}
          {report.map && (
            <CoverageMap
              map={report.map}
              job={data}
              answers={props.draft.set}
              onAnswer={(set) => {
                props.change({ set });
              }}
            />
          )}
          {report.history && (
            <>
              <Review
                history={report.history}
                earlier={data.order.episodes ?? ""}
                draft={props.draft}
                change={props.change}
                onStarted={props.onStarted}
              />
              <HistoryRules history={report.history} rules={report.rules} />
              <HistoryIncidents incidents={report.history.incidents} />
              <OverlayGrids overlays={report.history.overlays ?? []} />
            </>
          )}
          <Differences report={report} />
          <Verdicts report={report} />
          <Requirements report={report} />
          {(report.runs > 0 || (report.changes ?? "") !== "") && (
            <Recommendations
              report={report}
              files={recommended}
              onApply={() => {
                props.change({
                  rules: recommended,
                  against: filesOf(data.order.rules),
                  firstSeed: report.seeds.last + 1,
                  lastSeed: 2 * report.seeds.last - report.seeds.first + 1,
                });
              }}
            />
          )}
          <AssumedBindings report={report} />
          {hasSimulation && !report.map && <FaultMatrix report={report} />}
          <Delivery report={report} />
          {hasSimulation && <Noise report={report} />}
          <Untested
            report={report}
            order={data.order}
            onStarted={props.onStarted}
            change={props.change}
          />
          <MonitoringNotes of={{ notes }} />
        </>
      )}
      {report && report.runs > 0 && (
        <>
          {!report.map && <FaultTable report={report} />}
          <RuleTable report={report} />
          <DetectionErrors report={report} job={data} />
        </>
      )}
    </>
  );
}
