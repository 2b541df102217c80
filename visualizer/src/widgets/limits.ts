import type { Schema } from "../api/client";
import { quantity } from "../base/quantity";
import type { DashboardPanel, Reading } from "./dashboard";

type Limits = NonNullable<Reading["limits"]>;

/** The threshold of a severity. */
export interface Bound {
  readonly level: Schema<"Severity">;
  readonly value: number;
}

/** A value's thresholds, mildest first; of two equal ones, the more severe is kept. */
export function bounds(limits: Limits): Bound[] {
  const all = [
    { level: "warn", value: limits.warn },
    { level: "alert", value: limits.alert },
    { level: "page", value: limits.page },
  ] as const;
  return all.flatMap(({ level, value }, i) =>
    value === undefined || value === all[i + 1]?.value ? [] : [{ level, value }],
  );
}

/** The thresholds of some of a panel's values. */
export interface Rule {
  /** The affected values; empty if the whole panel has the same thresholds. */
  readonly of: string;
  readonly bounds: readonly { level: Bound["level"]; text: string }[];
}

function conditionText(side: Limits["side"], bound: string): string {
  // A count below 1 is 0.
  return side === "below" ? (bound === "1" ? "at 0" : `below ${bound}`) : `above ${bound}`;
}

/** The distinct thresholds of a panel. */
export function rules(panel: DashboardPanel): Rule[] {
  const found = new Map<string, { of: Set<string>; bounds: Rule["bounds"] }>();
  for (const row of panel.rows) {
    row.figures.forEach(({ limits, unit }, i) => {
      if (limits) {
        const conditions = bounds(limits).map(({ level, value }) => ({
          level,
          text: conditionText(limits.side, quantity(value, unit).replace("+", "")),
        }));
        const key = JSON.stringify(conditions);
        const rule = found.get(key) ?? { of: new Set(), bounds: conditions };
        found.set(key, rule);
        rule.of.add(panel.columns[i] ?? row.label);
      }
    });
  }
  return [...found.values()].map(({ of, bounds: same }) => ({
    of: found.size === 1 ? "" : [...of].join(", "),
    bounds: same,
  }));
}
