import type { Schema } from "../api/client";
import { quantity } from "../base/quantity";
import type { DashboardPanel, Reading } from "./dashboard";

type Limits = NonNullable<Reading["limits"]>;

/** One severity and from where on a figure has it. */
export interface Bound {
  readonly level: Schema<"Severity">;
  readonly value: number;
}

/** The bounds of a figure, the mildest first; where two are the same, the worse one counts. */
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

/** What the bounds of some figures of a panel are. */
export interface Rule {
  /** Which figures; empty where all of the panel have the same bounds. */
  readonly of: string;
  readonly bounds: readonly { level: Bound["level"]; words: string }[];
}

function beyond(side: Limits["side"], bound: string): string {
  // Less than one of something is none.
  return side === "below" ? (bound === "1" ? "at 0" : `below ${bound}`) : `above ${bound}`;
}

/** The rules by which a panel judges its figures, each once. */
export function rules(panel: DashboardPanel): Rule[] {
  const found = new Map<string, { of: Set<string>; bounds: Rule["bounds"] }>();
  for (const row of panel.rows) {
    row.figures.forEach(({ limits, unit }, i) => {
      if (limits) {
        const words = bounds(limits).map(({ level, value }) => ({
          level,
          words: beyond(limits.side, quantity(value, unit).replace("+", "")),
        }));
        const key = JSON.stringify(words);
        const rule = found.get(key) ?? { of: new Set(), bounds: words };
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
