import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { stopwatch } from "../../base/time";

type Interval = Schema<"Interval">;
type Score = Schema<"AlertScore">;

/** How long after an onset a reproduction pauses, so that its effects are visible. */
export const SETTLE_SECONDS = 60;

/** Formats a time to detect: `4:07`. */
export function delay(seconds: number | null): string {
  return seconds === null ? "never" : stopwatch(Math.round(seconds), 0);
}

const percent = (fraction: number | null) =>
  fraction === null ? "–" : `${Math.round(100 * fraction)}`;

/** Formats a fraction and its confidence interval: `98 %` and `93–100`. */
export function percentage({ value, low, high }: Interval): readonly [string, string] {
  return value === null ? ["–", ""] : [`${percent(value)} %`, `${percent(low)}–${percent(high)}`];
}

/** Formats a rate, with more decimals the smaller it is. */
export const count = (value: number | null) =>
  value === null
    ? "–"
    : value.toLocaleString("en", {
        maximumFractionDigits: value === 0 || value >= 10 ? 0 : value < 0.1 ? 3 : 1,
      });

/** Formats a weekly rate and its confidence interval. */
export function perWeek({ value, low, high }: Interval): readonly [string, string] {
  return [count(value), `${count(low)}–${count(high)}`];
}

/** The fields that a setting changes, in rule file syntax. */
export function changes(
  rule: Schema<"AlertSetting">,
  other: Schema<"AlertSetting">,
): readonly string[] {
  return [
    ...(other.expr === rule.expr ? [] : [`expr: ${other.expr}`]),
    ...(other.for === rule.for ? [] : [`for: ${other.for}`]),
  ];
}

export function detectsAnyFault(score: Score): boolean {
  return Object.values(score.faults).some(({ found }) => found > 0);
}

/** Summarizes a tuning report in a sentence. */
export function verdict({ all, rules, matrix, untested = [] }: Schema<"TuningReport">): string {
  if (matrix) {
    const listed = untested.filter(({ cause }) => cause !== "partial").map(({ rule }) => rule);
    const unreached = rules.filter(
      ({ name, silence }) => silence?.tested === false && !listed.includes(name),
    );
    return matrixVerdict(matrix, listed.length + unreached.length);
  }
  const faults = Object.entries(all.faults);
  const missed = faults.filter(([, { found }]) => found === 0).map(([fault]) => fault);
  const sometimes = faults.filter(([, { found, of }]) => found > 0 && found < of);
  const idle = rules.filter(({ score }) => !detectsAnyFault(score)).length;
  const rarely = list(sometimes.map(([fault]) => fault));
  const found =
    missed.length === faults.length
      ? "The rules missed every fault."
      : [
          ...(missed.length === 0 ? [] : [`Never detected: ${list(missed)}.`]),
          ...(rarely === "" ? [] : [`Sometimes missed: ${rarely}.`]),
        ].join(" ") || "Every fault was detected in every run.";
  return idle === 0 || idle === rules.length
    ? found
    : `${found} ${idle} of ${rules.length} rules detected no faults.`;
}

function matrixVerdict(matrix: readonly Schema<"MatrixRow">[], untested: number): string {
  if (matrix.every(({ outcome }) => outcome === "not-tested")) {
    return "Not tested: the simulation could not exercise these rules.";
  }
  const outcomes = matrix.map(({ outcome, alerts }) =>
    outcome === "pages" &&
    !alerts.some((each) => each.outcome === "pages" && each.found === each.of)
      ? "sometimes"
      : outcome,
  );
  const labels = {
    pages: "paged",
    sometimes: "paged in some runs",
    warns: "only warned",
    undelivered: "not delivered",
    missed: "missed",
    "not-tested": "not tested",
  };
  const parts = Object.entries(labels).flatMap(([outcome, word]) => {
    const times = outcomes.filter((each) => each === outcome).length;
    return times === 0 ? [] : [`${times} ${word}`];
  });
  const faults = `${plural(matrix.length, "fault")}: ${parts.join(", ")}.`;
  return untested === 0 ? faults : `${faults} ${plural(untested, "rule")} not tested.`;
}

export function list(labels: readonly string[]): string {
  return labels.length < 2
    ? labels.join("")
    : `${labels.slice(0, -1).join(", ")} and ${labels.at(-1) ?? ""}`;
}

/** Groups false-positive runs by the rules that fired, keeping the first run and a count. */
export function groupByAlerts(runs: readonly Schema<"RuleMistake">[]) {
  const groups = new Map<string, { first: Schema<"RuleMistake">; times: number }>();
  for (const run of runs) {
    const rules = [run.scenario, run.event, ...run.alarms].join("\n");
    const known = groups.get(rules);
    groups.set(rules, { first: known?.first ?? run, times: (known?.times ?? 0) + 1 });
  }
  return [...groups.values()];
}
