import type { Schema } from "../../api/client";

type Failure = Schema<"MapFailure">;
export type Finding = Schema<"MapComponent">["findings"][number]["finding"];

const TITLES = [
  ["gap", "Failures that hurt users and page nobody"],
  ["conditional", "Failures that depend on an assumption"],
  ["unnoticed-risk", "Other damage that notifies nobody"],
  ["page-without-harm", "Pages without harm to users"],
  ["many-pages", "Failures that send many pages at once"],
  ["goes-quiet", "Alerts that go quiet while the outage continues"],
] as const;

/** From the worst to the best. */
const ORDER: readonly Finding[] = [
  "gap",
  "conditional",
  "unnoticed-risk",
  "page-without-harm",
  "paged",
  "no-gap",
];

export function findingOf({ findings, harm }: Failure): Finding {
  const own = ORDER.find((each) => findings.some((finding) => finding === each));
  return own ?? (harm.level === "lasting" ? "paged" : "no-gap");
}

type Findings = Pick<Schema<"CoverageMap">, "failures" | "actions">;

/** The changes, each with the gaps that it closes. Questions have a panel of their own. */
export function changesOf({ actions = [], failures }: Findings) {
  return actions
    .filter(({ kind }) => kind !== "answer")
    .map((action) => ({
      action,
      failures: failures.filter(({ name }) => action.faults.includes(name)),
    }));
}

/**
 * The failures of each kind of finding that has any, the most harmful first. Gaps are listed here
 * only if an earlier version stored the map, which then has no actions.
 */
export function findingsOf(map: Findings) {
  return TITLES.filter(([finding]) => finding !== "gap" || map.actions === undefined)
    .map(([finding, title]) => ({
      title,
      failures: map.failures.filter(({ findings }) => findings.includes(finding)),
    }))
    .filter(({ failures }) => failures.length > 0);
}

/** Those that ran on a component or stand for its faults, the worst findings first. */
export function failuresOf(
  map: Pick<Schema<"CoverageMap">, "failures" | "skipped">,
  name: string,
): Failure[] {
  const skipped = new Set(
    map.skipped.filter(({ component }) => component === name).map((each) => each.name),
  );
  return map.failures
    .filter(({ component, alike }) => component === name || alike.some((each) => skipped.has(each)))
    .toSorted((a, b) => ORDER.indexOf(findingOf(a)) - ORDER.indexOf(findingOf(b)));
}

/** Untested faults come first, because no other panel shows them. */
const OUTCOMES = [
  "not-tested",
  "gap",
  "conditional",
  "stops-work",
  "unnoticed",
  "pages",
  "harmless",
  "skipped",
  "uncounted",
] as const;

/** The planned faults of a component, or of all. A map stored by version 1.0.0 lists none. */
export function plannedFaults(map: Pick<Schema<"CoverageMap">, "faults">, name?: string) {
  return (map.faults ?? [])
    .filter(({ component }) => name === undefined || component === name)
    .toSorted((a, b) => OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome));
}

/** A suggested rule as an entry of a rule group, without its labels. */
export function ruleText(rule: NonNullable<Failure["catcher"]>): string {
  return [
    `- alert: ${rule.alert}`,
    "  expr: |",
    ...rule.expr.split("\n").map((line) => `    ${line}`),
    ...(rule.for === "0s" ? [] : [`  for: ${rule.for}`]),
  ].join("\n");
}
