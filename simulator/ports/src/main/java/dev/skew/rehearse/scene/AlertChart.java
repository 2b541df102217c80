package dev.skew.rehearse.scene;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one condition of an alert measures. The alert's own expression makes a poor chart, because
 * it has no values until the condition holds.
 *
 * @param measured the whole condition if it compares nothing with a constant
 */
public record AlertChart(Expr measured, Optional<Threshold> threshold) {

  /**
   * One chart for each alternative of an {@code or}, since any of them can fire the alert.
   *
   * @param recordings the recording rules, in case the alert leaves the comparison to one of them
   */
  public static List<AlertChart> of(Expr expression, List<Rule.Recording> recordings) {
    return alternatives(expression)
        .map(AlertChart::ofCondition)
        .flatMap(chart -> chart.orThoseOfRecording(recordings).stream())
        .toList();
  }

  private List<AlertChart> orThoseOfRecording(List<Rule.Recording> recordings) {
    if (threshold.isPresent() || !(unguarded(measured) instanceof Expr.VectorSelector selector)) {
      return List.of(this);
    }
    List<AlertChart> recorded =
        recordings.stream()
            .filter(rule -> rule.name().equals(selector.metric()))
            .flatMap(rule -> of(rule.expression(), List.of()).stream())
            .toList();
    boolean compares = recorded.stream().anyMatch(each -> each.threshold().isPresent());
    return compares ? recorded : List.of(this);
  }

  /** The operand whose values an {@code and} or {@code unless} returns. */
  private static Expr unguarded(Expr expression) {
    Expr bare = expression.withoutParens();
    return bare instanceof Expr.Binary binary && binary.operator().isSet()
        ? unguarded(binary.left())
        : bare;
  }

  private static Stream<Expr> alternatives(Expr expression) {
    Expr bare = expression.withoutParens();
    if (bare instanceof Expr.Binary binary && binary.operator() == BinaryOperator.OR) {
      return Stream.concat(alternatives(binary.left()), alternatives(binary.right()));
    }
    return bare instanceof Expr.Aggregate aggregate && mergesAlerts(aggregate)
        ? alternatives(aggregate.operand())
        : Stream.of(expression);
  }

  /**
   * Whether an aggregation only merges alerts, as in {@code max without (instance) (x > 1)}, which
   * fires exactly when its operand would.
   */
  private static boolean mergesAlerts(Expr.Aggregate aggregate) {
    return aggregate.operator() == AggregateOperator.MAX
        || aggregate.operator() == AggregateOperator.MIN;
  }

  private static AlertChart ofCondition(Expr condition) {
    Optional<Threshold> threshold = Threshold.in(condition);
    return new AlertChart(threshold.map(Threshold::measured).orElse(condition), threshold);
  }
}
