package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Durations;

/** Alerts are looked at once in an interval; a {@code for} is rounded up to that. */
final class HoldCheck implements RuleLint.Check {

  @Override
  public void look(Rule rule, RuleGroup group, Findings findings) {
    if (!(rule instanceof Rule.Alerting alerting) || alerting.forMillis() == 0) {
      return;
    }
    long hold = alerting.forMillis();
    long interval = group.intervalMillis();
    long effective = (hold + interval - 1) / interval * interval;
    if (effective != hold) {
      findings.add(
          "rounded-for",
          "for",
          0,
          "is rounded up to %s because the group is evaluated every %s"
              .formatted(Durations.format(effective), Durations.format(interval)),
          "for: " + Durations.format(effective));
    }
    if (hold < findings.scrapeMillis()) {
      findings.add(
          "one-sample-for",
          "for",
          0,
          "can elapse on a single sample; the scrape interval is "
              + Durations.format(findings.scrapeMillis()),
          "for: " + Durations.format(2 * findings.scrapeMillis()));
    }
  }
}
