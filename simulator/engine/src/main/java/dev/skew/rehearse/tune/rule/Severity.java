package dev.skew.rehearse.tune.rule;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.promql.Expr;
import java.util.Comparator;
import java.util.Locale;

/** Common values of the {@code severity} label, from the least to the most urgent. */
public enum Severity {
  INFO,
  WARNING,
  CRITICAL;

  /** Missing and unknown values count as warnings. */
  static Severity of(String label) {
    return switch (label.toLowerCase(Locale.ROOT)) {
      case "none", "info", "notice", "low" -> INFO;
      default -> PagingPolicy.isUrgent(label) ? CRITICAL : WARNING;
    };
  }

  public static Severity of(Rule.Alerting rule) {
    return of(label(rule));
  }

  /** Rules are tiers if they measure the same, or share a name or metrics but not a severity. */
  public static boolean areTiers(Rule.Alerting one, Rule.Alerting other) {
    if (label(one).equals(label(other))) {
      return measured(one).equals(measured(other));
    }
    return one.name().equals(other.name())
        || ExpressionTraits.metrics(measured(one))
            .equals(ExpressionTraits.metrics(measured(other)));
  }

  private static Expr measured(Rule.Alerting rule) {
    return Threshold.in(rule.expression()).map(Threshold::measured).orElse(rule.expression());
  }

  /** Whether a label states a severity. */
  public static boolean isLabel(String name) {
    return name.endsWith("severity") || name.equals("priority");
  }

  /** The rule's {@code severity} label, or a variant such as {@code sloth_severity}. */
  public static String label(Rule.Alerting rule) {
    return rule.labels().entrySet().stream()
        .filter(each -> isLabel(each.getKey()))
        .min(Comparator.comparing(each -> !each.getKey().equals("severity")))
        .map(each -> each.getValue().text())
        .orElse("");
  }
}
