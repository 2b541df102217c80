import type { Schema } from "../../api/client";

type Scenario = Schema<"Scenario">;

/** The built-in kinds, in display order. */
const KINDS: readonly (readonly [kind: string, title: string, summary: string])[] = [
  ["project", "Your system", "the project in which the server was started"],
  ["course", "Course", "recovery drills; start them from the Course page to hide the seed"],
  ["drills", "Drills", "diagnose and remediate hidden faults"],
  ["faults", "Faults", "a single fault and the guarantees that survive it"],
  ["incidents", "Incidents", "reproductions of public postmortems"],
  ["debt", "Trade-offs", "the cost of trading consistency for speed"],
  ["fidelity", "Fidelity", "experiments recorded on a real etcd cluster"],
  ["published", "Published results", "the limits of a published result, and mismatches"],
  ["calibration", "Calibration", "known data loss that validates the checkers"],
  ["unsafe", "Unsafe configurations", "a safeguard is disabled and the checkers detect it"],
  ["safe", "Safe counterparts", "the same scenarios with the safeguard enabled"],
];

/** The scenario for new users. */
export const STARTER = "truth-crisis";

export interface Group {
  readonly kind: string;
  readonly title: string;
  readonly summary: string;
  readonly scenarios: readonly Scenario[];
}

/** The scenarios that match all keywords, grouped by kind, with custom kinds last. */
export function groups(scenarios: readonly Scenario[], search: string): Group[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const found = scenarios.filter((scenario) => {
    const text =
      `${scenario.name} ${scenario.title} ${scenario.teaches} ${scenario.description}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const known = KINDS.map(([kind]) => kind);
  const others = [...new Set(found.map((each) => each.kind))].filter((k) => !known.includes(k));
  return [...KINDS, ...others.map((kind) => [kind, kind, ""] as const)]
    .map(([kind, title, summary]) => ({
      kind,
      title,
      summary,
      scenarios: found
        .filter((scenario) => scenario.kind === kind)
        .sort((a, b) => Number(b.name === STARTER) - Number(a.name === STARTER)),
    }))
    .filter((group) => group.scenarios.length > 0);
}

export const baseName = ({ name }: Pick<Scenario, "name">) => name.slice(name.indexOf("/") + 1);
