package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.FloatText;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds thresholds outside the range of a bounded metric. */
final class RangeCheck implements RuleLint.Check {

  private record Range(double min, double max, String suggestion) {}

  private static final Range FLAG = new Range(0, 1, "compare with 0 or 1, or sum over the targets");

  private static final Map<String, Range> RANGES =
      Map.of(
          // Linux clamps the offset to MAXPHASE and the error to NTP_PHASE_LIMIT.
          "node_timex_offset_seconds",
          new Range(-0.5, 0.5, "abs(node_time_seconds - timestamp(node_time_seconds)) > THRESHOLD"),
          "node_timex_maxerror_seconds",
          new Range(0, 16, "node_timex_maxerror_seconds >= 16"),
          "node_timex_sync_status",
          FLAG,
          "up",
          FLAG);

  /** Operations whose result stays within each of these ranges. */
  private static final List<String> FUNCTIONS =
      List.of("abs", "avg_over_time", "last_over_time", "max_over_time", "min_over_time");

  private static final Set<AggregateOperator> AGGREGATIONS =
      Set.of(AggregateOperator.AVG, AggregateOperator.MAX, AggregateOperator.MIN);

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    ExprTrees.walk(rule.expression(), Binary.class)
        .forEach(
            binary -> {
              inspect(binary, binary.left(), binary.right(), 1, findings);
              inspect(binary, binary.right(), binary.left(), -1, findings);
            });
  }

  /** Checks one operand. A sign of -1 mirrors a comparison that has its threshold on the left. */
  private static void inspect(
      Binary binary, Expr operand, Expr threshold, int sign, FindingCollector findings) {
    String metric = metricOf(operand);
    boolean isFlag = MetricFacts.lists(MetricFacts::flagMetrics, metric);
    Range range = isFlag ? FLAG : RANGES.get(metric);
    if (range == null || !(ExprTrees.stripParens(threshold) instanceof NumberLiteral number)) {
      return;
    }
    double value = sign * number.value();
    double min = Math.min(sign * range.min(), sign * range.max());
    double max = Math.max(sign * range.min(), sign * range.max());
    boolean isUnreachable =
        switch (binary.operator()) {
          case GREATER -> value >= max;
          case GREATER_OR_EQUAL -> value > max;
          case LESS -> value <= min;
          case LESS_OR_EQUAL -> value < min;
          case EQUAL -> value < min || value > max;
          default -> false;
        };
    if (isUnreachable) {
      findings.add(
          "unreachable-threshold",
          binary,
          "is never true: %s is always between %s and %s"
              .formatted(metric, FloatText.plain(range.min()), FloatText.plain(range.max())),
          range.suggestion());
    }
  }

  private static String metricOf(Expr expression) {
    Expr bare = ExprTrees.stripParens(expression);
    if (bare instanceof VectorSelector selector) {
      return selector.metric();
    }
    boolean keepsRange =
        bare instanceof MatrixSelector
            || ExprTrees.isCall(bare, FUNCTIONS)
            || (bare instanceof Aggregate aggregate && AGGREGATIONS.contains(aggregate.operator()));
    return keepsRange ? metricOf(bare.children().get(0)) : "";
  }
}
