package dev.skew.rehearse.tune.rule;

import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.NumberLiteral;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Properties of PromQL expressions that tuning depends on. */
public final class ExpressionTraits {

  private static final Set<String> EVENT_COUNTS = Set.of("increase", "changes", "resets");
  private static final Pattern FRACTIONAL_FUNCTION =
      Pattern.compile("i?rate|deriv|predict_linear|histogram_.*|(avg|std).*");
  private static final Pattern FRACTIONAL_METRIC =
      Pattern.compile("(^|[_:])(seconds|ratio|percent|load\\d*|i?rate\\w*)($|:|_(?!count|bucket))");

  private static final Pattern MILLISECONDS =
      Pattern.compile("(_ms|_millis|_milliseconds|^envoy_.*_rq_time)(_sum|_bucket)?$");

  private ExpressionTraits() {}

  /** The selectors of an expression, from left to right. */
  public static Stream<VectorSelector> selectors(Expr expression) {
    return ExprTrees.walk(expression, VectorSelector.class);
  }

  /** Whether an expression reads a duration in milliseconds, and does not convert it. */
  public static boolean isInMilliseconds(Expr expression) {
    return metrics(expression).stream().anyMatch(each -> MILLISECONDS.matcher(each).find())
        && ExprTrees.walk(expression)
            .noneMatch(each -> each instanceof NumberLiteral number && number.value() == 1000);
  }

  /** The metric names that an expression selects. */
  public static Set<String> metrics(Expr expression) {
    return selectors(expression)
        .map(VectorSelector::metric)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static boolean compares(Expr expression) {
    return ExprTrees.walk(expression)
        .anyMatch(each -> each instanceof Binary binary && binary.operator().isComparison());
  }

  /** How far an expression looks back, without the recording rules that it reads. */
  public static long windowMillis(Expr expression) {
    long own = 0;
    if (expression instanceof MatrixSelector matrix) {
      own = matrix.rangeMillis();
    } else if (expression instanceof Subquery subquery) {
      own = subquery.rangeMillis() + Math.max(0, subquery.shift().offsetMillis());
    } else if (expression instanceof VectorSelector selector) {
      own = Math.max(0, selector.shift().offsetMillis());
    }
    return own
        + expression.children().stream().mapToLong(ExpressionTraits::windowMillis).max().orElse(0);
  }

  /** Whether an expression counts events in a window. */
  public static boolean countsEvents(Expr expression) {
    return !isFractional(expression)
        && ExprTrees.walk(expression)
            .anyMatch(
                each -> each instanceof Call call && EVENT_COUNTS.contains(call.function().name()));
  }

  /** Whether an expression is evidently a rate, ratio, average or duration, and so not a count. */
  public static boolean isFractional(Expr expression) {
    if (expression instanceof VectorSelector selector) {
      return FRACTIONAL_METRIC.matcher(selector.metric()).find();
    }
    if (expression instanceof Call call) {
      if (call.function().name().matches("changes|resets|count_over_time")) {
        return false;
      }
      if (FRACTIONAL_FUNCTION.matcher(call.function().name()).matches()) {
        return true;
      }
    }
    if ((expression instanceof Aggregate aggregate
            && aggregate.operator() == AggregateOperator.COUNT)
        || (expression instanceof Binary binary && binary.isBool())) {
      return false;
    }
    return ExprTrees.isDivision(expression)
        || expression.children().stream().anyMatch(ExpressionTraits::isFractional);
  }

  /** The full scale of an apparent ratio (1) or percentage (100); infinite for other values. */
  public static double fullScale(Expr expression) {
    String names = String.join(" ", metrics(expression));
    if (names.contains("percent")
        || ExprTrees.walk(expression)
            .anyMatch(each -> each instanceof NumberLiteral number && number.value() == 100)) {
      return 100;
    }
    boolean isMean = names.matches(".*_sum\\b.*");
    boolean isRatio =
        names.matches(".*([_:]ratio|utili[sz]ation|availability|seconds_total|\\bup\\b).*")
            || (!isMean && ExprTrees.walk(expression).anyMatch(ExprTrees::isDivision));
    return isRatio ? 1 : Double.POSITIVE_INFINITY;
  }

  static boolean isRatioOrQuantile(Expr expression) {
    return ExprTrees.walk(expression)
        .anyMatch(
            each ->
                ExprTrees.isDivision(each)
                    || (each instanceof Call call && call.function().name().contains("quantile"))
                    || (each instanceof VectorSelector selector
                        && selector.metric().matches(".*[_:]ratio.*")));
  }
}
