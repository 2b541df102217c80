import { Button } from "@mantine/core";
import type { Schema } from "../../api/client";
import type { NamedFile } from "../../state/monitoring";
import { CopyText } from "../../widgets/copy-text";
import { Panel } from "../../widgets/panel";
import { Reasons } from "./reasons";
import styles from "./rules.module.css";
import { changes, delay, perWeek } from "./format";

/** The recommended rule changes and their effect. */
export function Recommendations(props: {
  report: Schema<"TuningReport">;
  /** The files with the recommendations applied; empty if there are none. */
  files: readonly NamedFile[];
  onApply: () => void;
}) {
  const { report, files, onApply } = props;
  const { first, lastOfChoice, last } = report.seeds;
  const advice = report.changes ?? recommendation(report);
  return (
    <Panel
      title="Changes to make"
      side={
        advice !== "" && (
          <div className={styles.tools}>
            <CopyText text={advice}>Copy</CopyText>
            {files.length > 0 && (
              <Button
                size="compact-xs"
                title="Load the recommended rules into the editor to evaluate them again"
                onClick={onApply}
              >
                Apply recommendations
              </Button>
            )}
          </div>
        )
      }
    >
      {advice === "" ? (
        <p>
          The evidence supports no change of a threshold or <code>for</code> duration.
        </p>
      ) : (
        <>
          <pre className={styles.advice} tabIndex={0} aria-label="Recommended rules">
            {advice}
          </pre>
          <p className={styles.small} hidden={files.length === 0 || report.history !== undefined}>
            Any corrections hold on seeds {first} to {last}. Other changes were selected on seeds{" "}
            {first} to {lastOfChoice} and validated on seeds {lastOfChoice + 1} to {last}.
          </p>
        </>
      )}
      <Evidence rules={report.rules} />
    </Panel>
  );
}

/** The routine events that bound each rule, and why a rule was left unchanged. */
function Evidence(props: { rules: readonly Schema<"JudgedRule">[] }) {
  const lines = props.rules
    .map(({ name, bounds = [], notes = [] }) => ({
      name,
      texts: [...bounds.map(({ text }) => text), ...notes],
    }))
    .filter(({ texts }) => texts.length > 0);
  return lines.length === 0 ? null : (
    <details className={styles.options}>
      <summary>Bounds and notes for each rule</summary>
      <Reasons lines={lines} />
    </details>
  );
}

/** The recommendations of an older report, which has no `changes`; empty if there are none. */
export function recommendation({ rules, additions }: Schema<"TuningReport">): string {
  const changed = rules.flatMap((rule) => {
    const { advice } = rule;
    if (!advice) {
      return [];
    }
    const reasons = Object.entries(advice.after.faults).flatMap(([fault, after]) => {
      const before = advice.before.faults[fault];
      return before && before.found + after.found > 0
        ? [
            `  # ${fault}: detected ${after.found} of ${after.of}, was ${before.found}; ` +
              `median time to detect ${delay(after.p50)}, was ${delay(before.p50)}`,
          ]
        : [];
    });
    return [
      `- alert: ${rule.name}`,
      ...changes(rule, advice).map((change) => `  ${change}`),
      ...reasons,
      ...(advice.bounds ?? []).map(({ text }) => `  # ${text}`),
      `  # false positives per week: ${perWeek(advice.after.falseAlarmsPerWeek)[0]}, was ${perWeek(advice.before.falseAlarmsPerWeek)[0]}`,
    ];
  });
  const recorded = new Set<string>();
  const added = Object.entries(additions).flatMap(([fault, rule]) => {
    const reads = rule.reads.filter(({ record }) => !recorded.has(record)); // alerts may share one
    reads.forEach(({ record }) => recorded.add(record));
    const found = rule.score.faults[fault];
    return [
      ...reads.flatMap(({ record, expr }) => [`- record: ${record}`, `  expr: ${expr}`]),
      `- alert: ${rule.name}  # from ${rule.file}`,
      `  expr: ${rule.expr}`,
      `  for: ${rule.for}`,
      ...(found
        ? [
            `  # ${fault}: detected ${found.found} of ${found.of}; median time to detect ${delay(found.p50)}`,
          ]
        : []),
      `  # false positives: ${rule.score.falseAlarms}`,
    ];
  });
  return [...changed, ...added].join("\n");
}
