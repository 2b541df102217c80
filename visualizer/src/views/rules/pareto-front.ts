import type { Schema } from "../../api/client";

/** A rule setting, as a point of detection time and false positives. */
export interface Mark {
  readonly expr: string;
  readonly for: string;
  readonly kind: "now" | "better" | "other";
  /** Mean seconds undetected. */
  readonly undetected: number;
  /** Per week. */
  readonly falsePositives: number;
  /** Whether the setting is Pareto-optimal. */
  readonly isBest: boolean;
}

export const KIND_LABELS = { now: "current", better: "suggested", other: "" } as const;

/** All tested settings, fastest first. */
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
        undetected: setting.unnoticedSeconds,
        falsePositives: setting.falseAlarmsPerWeek.value ?? 0,
        isBest: rule.front.some(same(setting)),
      };
    })
    .sort((a, b) => a.undetected - b.undetected || a.falsePositives - b.falsePositives);
}
