package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Durations;

/**
 * Notes a {@code for} that is rounded up to the evaluation interval, or shorter than a scrape
 * interval.
 */
final class ForDurationCheck implements RuleLint.Check {

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    RuleGroup group = findings.group();
    if (!(rule instanceof Rule.Alerting alerting)
        || alerting.forMillis() == 0
        || !findings.context().server().usesIntervalOf(group)) {
      return;
    }
    long forMillis = alerting.forMillis();
    long interval = group.intervalMillis();
    long effective = (forMillis + interval - 1) / interval * interval;
    if (effective != forMillis) {
      findings.note(
          LintKind.ROUNDED_FOR,
          "for",
          0,
          "is rounded up to %s because the group is evaluated every %s"
              .formatted(Durations.format(effective), Durations.format(interval)),
          "for: " + Durations.format(effective));
    }
    if (effective < findings.context().scrapeMillis()) {
      findings.note(
          LintKind.ONE_SAMPLE_FOR,
          "for",
          0,
          "can elapse on a single sample; the scrape interval is "
              + Durations.format(findings.context().scrapeMillis()),
          "for: " + Durations.format(2 * findings.context().scrapeMillis()));
    }
  }
}
