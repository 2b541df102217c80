package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;

/** Finds {@code histogram_quantile} over input that lacks the {@code le} label. */
final class QuantileCheck implements RuleLint.Check {

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    ExprTrees.walk(rule.expression(), Call.class)
        .filter(each -> ExprTrees.isCall(each, List.of("histogram_quantile")))
        .forEach(call -> inspect(call, findings));
  }

  private static void inspect(Call call, FindingCollector findings) {
    Expr buckets = call.arguments().get(1);
    // Native histograms have neither _bucket series nor an le label.
    boolean isClassic =
        ExprTrees.walk(buckets, VectorSelector.class)
            .anyMatch(each -> each.metric().contains("_bucket"));
    if (isClassic && !LabelSet.of(buckets).mayHave("le")) {
      findings.add(
          "no-buckets",
          buckets,
          "drops the le label, so histogram_quantile has no buckets and returns no result",
          "histogram_quantile(%s, sum by (le) (...))"
              .formatted(PromqlEngine.format(call.arguments().get(0))));
    }
  }
}
