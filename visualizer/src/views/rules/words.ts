import type { Schema } from "../../api/client";
import { plural } from "../../base/plural";
import { stopwatch } from "../../base/time";

type Interval = Schema<"Interval">;
type Score = Schema<"AlertScore">;

/** So long after something began there is something to see. */
export const LATER_SECONDS = 60;

/** A span after which something was found: `4:07`. */
export function delay(seconds: number | null): string {
  return seconds === null ? "never" : stopwatch(Math.round(seconds), 0);
}

const percent = (share: number | null) => (share === null ? "–" : `${Math.round(100 * share)}`);

/** A share, and between what it may lie: `98 %` and `93–100`. */
export function share({ value, low, high }: Interval): readonly [string, string] {
  return value === null ? ["–", ""] : [`${percent(value)} %`, `${percent(low)}–${percent(high)}`];
}

const count = (value: number | null) =>
  value === null
    ? "–"
    : value.toLocaleString("en", {
        maximumFractionDigits: value === 0 || value >= 10 ? 0 : value < 0.1 ? 3 : 1,
      });

/** How often something comes in a week, and between what that may lie. */
export function perWeek({ value, low, high }: Interval): readonly [string, string] {
  return [count(value), `${count(low)}–${count(high)}`];
}

/** What a setting changes in a rule, as it is written there. */
export function changes(
  rule: Schema<"AlertSetting">,
  other: Schema<"AlertSetting">,
): readonly string[] {
  return [
    ...(other.expr === rule.expr ? [] : [`expr: ${other.expr}`]),
    ...(other.for === rule.for ? [] : [`for: ${other.for}`]),
  ];
}

/** Whether it has found any fault. */
export function findsAnything(score: Score): boolean {
  return Object.values(score.faults).some(({ found }) => found > 0);
}

/** What many futures say of the rules, in a sentence. */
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
  const idle = rules.filter(({ score }) => !findsAnything(score)).length;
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
  const words = {
    pages: "paged",
    sometimes: "paged in some runs",
    warns: "only warned",
    undelivered: "not delivered",
    missed: "missed",
    "not-tested": "not tested",
  };
  const parts = Object.entries(words).flatMap(([outcome, word]) => {
    const times = outcomes.filter((each) => each === outcome).length;
    return times === 0 ? [] : [`${times} ${word}`];
  });
  const faults = `${plural(matrix.length, "fault")}: ${parts.join(", ")}.`;
  return untested === 0 ? faults : `${faults} ${plural(untested, "rule")} not tested.`;
}

/** `a`, `a and b`, `a, b and c`. */
export function list(words: readonly string[]): string {
  return words.length < 2
    ? words.join("")
    : `${words.slice(0, -1).join(", ")} and ${words.at(-1) ?? ""}`;
}

/** Runs in which the same rules fired for nothing, as the first of them. */
export function firstOfEach(runs: readonly Schema<"RuleMistake">[]) {
  const alike = new Map<string, { first: Schema<"RuleMistake">; times: number }>();
  for (const run of runs) {
    const rules = [run.scenario, run.event, ...run.alarms].join("\n");
    const known = alike.get(rules);
    alike.set(rules, { first: known?.first ?? run, times: (known?.times ?? 0) + 1 });
  }
  return [...alike.values()];
}
