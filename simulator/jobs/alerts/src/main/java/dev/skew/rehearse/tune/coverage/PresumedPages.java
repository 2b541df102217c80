package dev.skew.rehearse.tune.coverage;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.rule.Severity;
import dev.skew.rehearse.tune.trial.RaisedAlert;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The alerts that a coverage map counts as pages although the routing does not. If a team gives no
 * routing and has no urgent severity, its severities are its own, and calling every failure unpaged
 * would be a guess.
 */
public final class PresumedPages {
  private static final Pattern MILD =
      Pattern.compile("(?i)warn(ing)?|info(rmational)?|none|notice|low|minor|ticket");

  private final Map<Integer, RuleSet> ruleSets;
  private final boolean applies;

  /** Takes the current rules and any earlier ones, by their index in an outcome. */
  public PresumedPages(Map<Integer, RuleSet> ruleSets) {
    this.ruleSets = ruleSets;
    this.applies =
        ruleSets.values().stream()
            .allMatch(
                rules ->
                    rules.routing().equals(Routing.usual())
                        && rules.alerts().stream()
                            .map(each -> SelectorCoverage.staticLabels(each).get("severity"))
                            .noneMatch(PagingPolicy::isUrgent));
  }

  public boolean includes(Rule.Alerting rule) {
    return applies
        && !ExpressionTraits.isHeartbeat(rule)
        && !MILD.matcher(Severity.label(rule)).matches();
  }

  /** An alert of a rule set, as a map counts it. */
  RaisedAlert apply(int ruleSet, RaisedAlert alert) {
    RuleSet rules = ruleSets.get(ruleSet);
    return applies && rules != null && includes(rules.alerts().get(alert.rule()))
        ? alert.asPage()
        : alert;
  }
}
