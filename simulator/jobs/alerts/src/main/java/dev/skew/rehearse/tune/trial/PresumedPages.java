package dev.skew.rehearse.tune.trial;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.rule.Severity;
import java.util.regex.Pattern;

/**
 * The alerts that a coverage map counts as pages although the routing does not. If a team gives no
 * routing and has no urgent severity, its severities are its own, and calling every failure unpaged
 * would be a guess.
 */
public final class PresumedPages {
  private static final Pattern MILD =
      Pattern.compile("(?i)warn(ing)?|info|none|notice|low|minor|ticket");

  private final boolean applies;

  public PresumedPages(RuleSet rules) {
    this.applies =
        rules.routing().equals(Routing.usual())
            && rules.alerts().stream().noneMatch(each -> PagingPolicy.isUrgent(severity(each)));
  }

  public boolean includes(Rule.Alerting rule) {
    return applies
        && !ExpressionTraits.isHeartbeat(rule)
        && !MILD.matcher(Severity.label(rule)).matches();
  }

  private static String severity(Rule.Alerting rule) {
    return SelectorCoverage.staticLabels(rule).get("severity");
  }
}
