package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds {@code histogram_quantile} without buckets, and quantiles given as percentages. */
final class QuantileCheck implements RuleLint.Check {

  private static final List<String> QUANTILE = List.of("histogram_quantile");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    for (Call call : ExprTrees.walk(rule.expression(), Call.class).toList()) {
      if (ExprTrees.isCall(call, QUANTILE)) {
        flaw(call, findings.context())
            .ifPresentOrElse(
                flaw -> findings.add(call.arguments().get(1), flaw),
                () -> noteBareMetric(call.arguments().get(1), findings));
        checkParameter(call.arguments().get(0), findings);
      }
    }
  }

  /**
   * A native histogram is almost always read through {@code rate}, so a bare name suggests a
   * mistake.
   */
  private static void noteBareMetric(Expr buckets, FindingCollector findings) {
    if (buckets.withoutParens() instanceof VectorSelector selector
        && selector.metric().matches("\\w+")
        && !selector.metric().contains("bucket")
        && findings.context().recordingRules().count(selector.metric()) == 0) {
      findings.noteLikelyEmpty(
          LintKind.NO_BUCKETS,
          buckets,
          "returns no result unless " + selector.metric() + " is a native histogram",
          "read the rate of " + selector.metric() + "_bucket");
    }
  }

  private static void checkParameter(Expr parameter, FindingCollector findings) {
    double quantile = findings.context().ranges().of(parameter).min();
    if (quantile > 1) {
      findings.add(
          LintKind.QUANTILE_ABOVE_ONE,
          findings.cannotFire() ? Effect.CANNOT_FIRE : Effect.NOISY,
          parameter,
          "a quantile above 1 is always +Inf",
          quantile <= 100
              ? findings.replacing(
                  parameter,
                  new Expr.NumberLiteral(Range.rounded(quantile / 100), parameter.span()))
              : "use a quantile between 0 and 1");
    }
  }

  /** Why the input of {@code histogram_quantile} has no buckets, if that can be proved. */
  static Optional<Flaw> flaw(Call call, LintContext context) {
    Expr buckets = call.arguments().get(1);
    List<String> metrics =
        ExprTrees.walk(buckets, VectorSelector.class).map(VectorSelector::metric).toList();
    if (metrics.size() == 1
        && metrics.get(0).matches(".*_(sum|count)")
        && context.known(metrics.get(0)).type() == KnownMetric.Type.COUNTER) {
      return Optional.of(
          new Flaw(
              LintKind.NO_BUCKETS,
              metrics.get(0) + " has no buckets, so histogram_quantile returns no result",
              "read the series that end in _bucket"));
    }
    // Native histograms have neither _bucket series nor an le label.
    if (metrics.stream().noneMatch(each -> each.contains("_bucket"))
        || LabelSet.of(buckets).mayHave("le")
        || (context.server().isVictoriaMetrics() && LabelSet.of(buckets).mayHave("vmrange"))) {
      return Optional.empty();
    }
    String reason =
        "drops the le label, so histogram_quantile has no buckets and returns no result";
    if (buckets.withoutParens() instanceof Aggregate sum
        && LabelSet.of(sum.operand()).mayHave("le")) {
      List<String> labels = new ArrayList<>(sum.grouping().labels());
      if (!labels.remove("le")) {
        labels.add("le");
      }
      Expr.Grouping grouping = new Expr.Grouping(labels, sum.grouping().isWithout());
      return Optional.of(
          new Flaw(
              LintKind.NO_BUCKETS,
              reason,
              new Aggregate(sum.operator(), sum.operand(), sum.parameter(), grouping, sum.span())));
    }
    return Optional.of(new Flaw(LintKind.NO_BUCKETS, reason, "keep le in every aggregation"));
  }
}
