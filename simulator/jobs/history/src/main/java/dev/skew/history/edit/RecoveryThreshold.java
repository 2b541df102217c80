package dev.skew.history.edit;

import dev.skew.judge.rule.RuleLimit;
import dev.skew.judge.statistics.RoundNumbers;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.Optional;

/**
 * The comparison that ends a Grafana alert. Such a rule reads as {@code x > 100 or (x unless x <
 * 80) and ALERTS}.
 */
public record RecoveryThreshold(Threshold threshold) {

  public static Optional<RecoveryThreshold> of(Rule.Alerting rule) {
    return ExprTrees.walk(rule.expression(), Expr.Binary.class)
        .filter(each -> RuleDocument.isGrafanaRule(rule) && each.operator() == BinaryOperator.AND)
        .filter(
            each ->
                each.right() instanceof Expr.VectorSelector alerts
                    && rule.mayFeed(alerts.allMatchers()))
        .map(each -> each.left().withoutParens())
        .filter(
            each ->
                each instanceof Expr.Binary binary && binary.operator() == BinaryOperator.UNLESS)
        .flatMap(each -> Threshold.in(each.children().get(1)).stream())
        .findFirst()
        .map(RecoveryThreshold::new);
  }

  /** Moves it in proportion if a more sensitive threshold would reach it. */
  Expr keptBehind(Expr edited, RuleLimit limit, double moved) {
    if (limit.sign() * moved > limit.sign() * threshold.value()) {
      return edited;
    }
    double value =
        moved * limit.value() > 0
            ? moved * threshold.value() / limit.value()
            : moved + threshold.value() - limit.value();
    Expr recovery =
        threshold.replacedIn(
            threshold.comparison(), Double.parseDouble(RoundNumbers.text(value, 4)));
    return ExprEdits.rewrite(
        edited,
        each -> each.equals(threshold.comparison()) ? Optional.of(recovery) : Optional.empty());
  }
}
