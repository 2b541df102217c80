import { Button } from "@mantine/core";
import type { Schema } from "../../api/client";
import { CopyText } from "../../widgets/copy-text";
import { Panel } from "../../widgets/panel";
import styles from "./rules.module.css";
import { changes, delay, list } from "./words";

/** What to write instead, with what it would have changed. */
export function Better(props: {
  report: Schema<"TuningReport">;
  /** The whole file with all of it; null where there is nothing, or no room. */
  text: string | null;
  onTake: (better: string) => void;
}) {
  const { report, text, onTake } = props;
  const advice = recommendation(report);
  const open = stillMissed(report);
  return (
    <Panel
      title="Recommended changes"
      side={
        advice !== "" && (
          <div className={styles.tools}>
            <CopyText text={advice}>Copy</CopyText>
            {text !== null && (
              <Button
                size="compact-xs"
                title="Load the recommended rules into the editor to evaluate them on new seeds"
                onClick={() => {
                  onTake(text);
                }}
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
          No other threshold or <code>for</code> duration performed better.
        </p>
      ) : (
        <>
          <pre className={styles.advice} tabIndex={0} aria-label="Recommended rules">
            {advice}
          </pre>
          <p className={styles.small}>
            Selected on seeds {report.seeds.first} to {report.seeds.lastOfChoice}; measured on
            held-out seeds {report.seeds.lastOfChoice + 1} to {report.seeds.last}.
          </p>
        </>
      )}
      {open.length > 0 && (
        <p className={styles.small}>
          No built-in rule detects {list(open)} without false positives. Add a custom rule.
        </p>
      )}
    </Panel>
  );
}

/** As it is written into a rule file, with reasons as comments; empty where there is none. */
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
      `  # false positives: ${advice.after.falseAlarms}, was ${advice.before.falseAlarms}`,
    ];
  });
  const recorded = new Set<string>();
  const added = Object.entries(additions).flatMap(([fault, rule]) => {
    const reads = rule.reads.filter(({ record }) => !recorded.has(record)); // two may read the same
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

/** Faults that are missed more often than not, and for which nothing is recommended. */
function stillMissed({ all, additions, rules }: Schema<"TuningReport">): readonly string[] {
  return Object.entries(all.faults)
    .filter(([, { found, of }]) => 2 * found < of)
    .map(([fault]) => fault)
    .filter((fault) => !(fault in additions))
    .filter((fault) => !rules.some(({ advice }) => (advice?.after.faults[fault]?.found ?? 0) > 0));
}
