package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;

/** A histogram without the bounds of its buckets is none. */
final class QuantileCheck implements RuleLint.Check {

  @Override
  public void look(Rule rule, RuleGroup group, Findings findings) {
    Trees.all(rule.expression())
        .filter(each -> Trees.isCall(each, List.of("histogram_quantile")))
        .map(Call.class::cast)
        .forEach(call -> look(call, findings));
  }

  private static void look(Call call, Findings findings) {
    Expr buckets = call.arguments().get(1);
    // Native histograms have neither _bucket series nor an le label.
    boolean isClassic =
        Trees.all(buckets)
            .anyMatch(
                each ->
                    each instanceof VectorSelector selector
                        && selector.metric().contains("_bucket"));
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
