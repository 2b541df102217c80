import { plural } from "../../base/plural";
import { filesOf } from "../../state/monitoring";
import type { useWork } from "../../state/work";
import { MonitoringNotes } from "../../widgets/monitoring-notes";
import { Panel } from "../../widgets/panel";
import { WorkProgress } from "../../widgets/work-progress";
import { Better } from "./better";
import type { Draft } from "./draft";
import { FaultMatrix } from "./fault-matrix";
import { FaultTable } from "./fault-table";
import { Delivery, Requirements } from "./gate";
import { Lost } from "./lost";
import { Mistakes } from "./mistakes";
import { Noise } from "./noise";
import { RuleTable } from "./rule-table";
import styles from "./rules.module.css";
import { Untested } from "./untested";
import { verdict } from "./words";

/** How far a tuning is, and what came of it. */
export function Judgement(props: {
  work: ReturnType<typeof useWork<"tuning">>;
  onBegun: (id: string) => void;
  change: (change: Partial<Draft>) => void;
}) {
  const { data, error, refetch, stop } = props.work;
  if (!data) {
    return <Lost problem={error} retry={refetch} />;
  }
  const report = data.result;
  const better = filesOf(data.betterFiles ?? data.better ?? undefined);
  const notes = [...new Set([...(data.notes ?? []), ...(report?.notes ?? [])])];
  return (
    <>
      {error && <Lost problem={error} retry={refetch} />}
      {!data.over && (
        <Panel title={`Running ${data.scenario}`}>
          <WorkProgress done={data.runsDone ?? 0} of={data.runs ?? 1} what="runs" onStop={stop} />
          <p className={styles.small}>
            Each fault and routine event has its own runs. You can close this tab and return to the
            same URL for the result.
          </p>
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
      {report && (
        <>
          <p className={styles.verdict}>{verdict(report)}</p>
          <Requirements report={report} />
          <FaultMatrix report={report} />
          <Delivery report={report} />
          <Noise report={report} />
          <Untested report={report} order={data.order} onBegun={props.onBegun} />
          <MonitoringNotes of={{ notes }} />
        </>
      )}
      {report && report.runs > 0 && (
        <>
          <Better
            report={report}
            files={better}
            onTake={() => {
              props.change({
                rules: better,
                against: filesOf(data.order.rules),
                firstSeed: report.seeds.last + 1,
                lastSeed: 2 * report.seeds.last - report.seeds.first + 1,
              });
            }}
          />
          <FaultTable report={report} />
          <RuleTable report={report} />
          <Mistakes report={report} job={data} />
        </>
      )}
    </>
  );
}
