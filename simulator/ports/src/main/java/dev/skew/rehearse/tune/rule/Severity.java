package dev.skew.rehearse.tune.rule;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.promql.Expr;

/** Common values of the {@code severity} label, from the least to the most urgent. */
public enum Severity {
  INFO,
  WARNING,
  CRITICAL;

  /** Missing and unknown values count as warnings. */
  static Severity of(String label) {
    if (PagingPolicy.isInformational(label)) {
      return INFO;
    }
    return PagingPolicy.isUrgent(label) ? CRITICAL : WARNING;
  }

  public static Severity of(Rule.Alerting rule) {
    return of(PagingPolicy.severityOf(rule));
  }

  /** Rules are tiers if they measure the same, or share a name or metrics but not a severity. */
  public static boolean areTiers(Rule.Alerting one, Rule.Alerting other) {
    if (PagingPolicy.severityOf(one).equals(PagingPolicy.severityOf(other))) {
      return measured(one).equals(measured(other));
    }
    return one.name().equals(other.name())
        || ExpressionTraits.metrics(measured(one))
            .equals(ExpressionTraits.metrics(measured(other)));
  }

  private static Expr measured(Rule.Alerting rule) {
    return Threshold.in(rule.expression()).map(Threshold::measured).orElse(rule.expression());
  }
}
