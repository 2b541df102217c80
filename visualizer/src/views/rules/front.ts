import type { Schema } from "../../api/client";

/** A setting of a rule as a point: how quick it is, and how calm. */
export interface Mark {
  readonly expr: string;
  readonly for: string;
  readonly kind: "now" | "better" | "other";
  /** Seconds, on average. */
  readonly unnoticed: number;
  /** Times a week. */
  readonly inVain: number;
  /** Whether no other is both quicker and calmer. */
  readonly isBest: boolean;
}

export const KIND_LABELS = { now: "current", better: "suggested", other: "" } as const;

/** All settings that were tried, the quickest first. */
export function marksOf(rule: Schema<"JudgedRule">): readonly Mark[] {
  const same = (one: Schema<"AlertSetting">) => (other: Schema<"AlertSetting">) =>
    one.expr === other.expr && one.for === other.for;
  const { advice } = rule;
  return rule.tried
    .map((setting, i): Mark => {
      const kind = i === 0 ? "now" : advice && same(advice)(setting) ? "better" : "other";
      return {
        expr: setting.expr,
        for: setting.for,
        kind,
        unnoticed: setting.unnoticedSeconds,
        inVain: setting.falseAlarmsPerWeek.value ?? 0,
        isBest: rule.front.some(same(setting)),
      };
    })
    .sort((a, b) => a.unnoticed - b.unnoticed || a.inVain - b.inVain);
}
