import { plural } from "../../base/plural";
import type { useWork } from "../../state/work";
import { Panel } from "../../widgets/panel";
import { WorkProgress } from "../../widgets/work-progress";
import { Better } from "./better";
import type { Draft } from "./draft";
import { FaultTable } from "./fault-table";
import { Lost } from "./lost";
import { Mistakes } from "./mistakes";
import { RuleTable } from "./rule-table";
import styles from "./rules.module.css";
import { verdict } from "./words";

/** How far a tuning is, and what came of it. */
export function Judgement(props: {
  work: ReturnType<typeof useWork<"tuning">>;
  draft: Draft;
  change: (change: Partial<Draft>) => void;
}) {
  const { data, error, refetch, stop } = props.work;
  if (!data) {
    return <Lost problem={error} retry={refetch} />;
  }
  const report = data.result;
  return (
    <>
      {error && <Lost problem={error} retry={refetch} />}
      {!data.over && (
        <Panel title={`Running ${data.scenario}`}>
          <WorkProgress done={data.done} of={data.seeds} what="seeds" onStop={stop} />
          <p className={styles.small}>
            Each seed runs twice: with a fault and without. You can close this tab and return to the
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
          <FaultTable report={report} />
          <RuleTable report={report} />
          <Better
            report={report}
            text={data.better}
            onTake={(better) => {
              props.change({
                rules: better,
                against: data.order.rules,
                firstSeed: report.seeds.last + 1,
                lastSeed: 2 * report.seeds.last - report.seeds.first + 1,
              });
            }}
          />
          <Mistakes report={report} order={data.order} model={data.model} />
        </>
      )}
    </>
  );
}
