package dev.skew.history.threshold;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.judge.score.Tally;
import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.tune.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the other rules of a set do on the history, as they are written. */
final class Peers {

  /** A rule within its budget of false pages, whose alerts people can still trust. */
  private record QuietRule(Rule.Alerting rule, Tally tally) {}

  private final List<Rule.Alerting> alerts;
  private final List<QuietRule> quiet = new ArrayList<>();

  /** Their thresholds may change too. */
  private final List<Rule.Alerting> noisy = new ArrayList<>();

  Peers(List<RuleContext> rules) {
    this.alerts = rules.stream().map(RuleContext::rule).toList();
    for (RuleContext each : rules) {
      Tally tally = each.writtenCard().whole();
      if (!tally.isWithin(each.policy().pagesPerWeek())) {
        noisy.add(each.rule());
      } else if (!each.routed().reachesNobody(each.result())) {
        quiet.add(new QuietRule(each.rule(), tally));
      }
    }
  }

  /**
   * Whether another quiet rule catches an incident, and is as urgent as the given one or a tier of
   * it. Only a tier covers an incident whose scope names the rule.
   */
  boolean cover(Episode incident, Rule.Alerting rule) {
    return coverBefore(incident, rule, Long.MAX_VALUE);
  }

  /** Whether another rule covers an incident, and does so before some time. */
  boolean coverBefore(Episode incident, Rule.Alerting rule, long beforeMillis) {
    return quiet.stream()
        .filter(each -> !each.rule().equals(rule))
        .filter(
            each -> each.tally().firstAlertMillis(incident).orElse(Long.MAX_VALUE) < beforeMillis)
        .map(QuietRule::rule)
        .anyMatch(
            other ->
                Severity.areTiers(other, rule)
                    || (!incident.namesAlerts()
                        && Severity.of(other).compareTo(Severity.of(rule)) >= 0));
  }

  /** The level of the nearest threshold beyond that of a rule among its tiers, or infinity. */
  double nextTierOf(Rule.Alerting rule) {
    Optional<RuleLimit> own = RuleLimit.in(rule.expression());
    return own.stream()
        .flatMapToDouble(
            limit ->
                alerts.stream()
                    .filter(each -> Severity.areTiers(each, rule) && !noisy.contains(each))
                    .flatMap(each -> RuleLimit.in(each.expression()).stream())
                    .filter(
                        other ->
                            other.sign() == limit.sign()
                                && other.measured().equals(limit.measured()))
                    .mapToDouble(other -> other.sign() * other.value())
                    .filter(level -> level > limit.sign() * limit.value()))
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  boolean haveTierOf(Rule.Alerting rule) {
    return alerts.stream().filter(each -> Severity.areTiers(each, rule)).count() > 1;
  }
}
