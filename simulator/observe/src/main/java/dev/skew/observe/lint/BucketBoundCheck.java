package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds bounds such as {@code le="1"}, which Prometheus 3 rewrites when it scrapes them. */
final class BucketBoundCheck implements RuleLint.Check {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    LintContext context = findings.context();
    if (context.server().normalizesBounds() == ServerFacts.Holds.NO) {
      return;
    }
    for (VectorSelector selector :
        ExprTrees.walk(rule.expression(), VectorSelector.class).toList()) {
      rewrittenBound(selector, context).ifPresent(bound -> report(selector, bound, findings));
    }
  }

  private static void report(
      VectorSelector selector, LabelMatcher bound, FindingCollector findings) {
    String stored = "le=\"" + stored(bound.listedValues().get(0)) + "\"";
    String reason =
        "%s matches no series that Prometheus 3 scrapes, which stores %s".formatted(bound, stored);
    if (isDead(selector, findings.context())) {
      findings.add(selector, new Flaw(LintKind.NO_SUCH_VALUE, reason, "select " + stored));
    } else {
      findings.noteLikelyEmpty(
          LintKind.NO_SUCH_VALUE,
          selector,
          reason,
          "select both spellings with a regular expression");
    }
  }

  static boolean isDead(VectorSelector selector, LintContext context) {
    return context.server().normalizesBounds() == ServerFacts.Holds.YES
        && rewrittenBound(selector, context).isPresent();
  }

  private static Optional<LabelMatcher> rewrittenBound(
      VectorSelector selector, LintContext context) {
    String metric = selector.metric();
    if (!metric.endsWith("_bucket") || context.recordingRules().count(metric) > 0) {
      return Optional.empty();
    }
    return selector.matchers().stream()
        .filter(each -> each.name().equals("le") && !each.listedValues().isEmpty())
        .filter(
            each -> each.listedValues().stream().noneMatch(value -> each.matches(stored(value))))
        .findFirst();
  }

  private static String stored(String bound) {
    return NUMBER.matcher(bound).matches() ? FloatText.bound(Double.parseDouble(bound)) : bound;
  }
}
