package dev.skew.serve.prometheus;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Parens;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Matrix;
import dev.skew.observe.promql.PromqlResult.Vector;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.Labels;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Explains an empty result whose series exist, by finding the subexpression that is empty although
 * its operands are not.
 *
 * @param evaluator evaluates a subexpression at the query's time or range
 */
record EmptyResultExplainer(Function<Expr, PromqlResult> evaluator) {

  private static final MathContext DIGITS = new MathContext(4);

  Optional<EmptyResultCause> explain(Expr expression) {
    if (expression instanceof Parens parens) {
      return explain(parens.inner());
    }
    for (Expr each : expression.children()) {
      if (isVector(each) && isEmpty(evaluator.apply(each))) {
        return explain(each);
      }
      if (expression instanceof Binary binary && binary.operator() == BinaryOperator.UNLESS) {
        break;
      }
    }
    return describe(expression).map(message -> new EmptyResultCause(expression, message));
  }

  private Optional<String> describe(Expr expression) {
    if (expression instanceof VectorSelector selector) {
      return Optional.of(PromqlEngine.format(selector) + " has no samples at this time");
    }
    if (expression instanceof Call call
        && call.arguments().stream().anyMatch(MatrixSelector.class::isInstance)) {
      return Optional.of("too few samples in the range of " + call.function().name());
    }
    if (!(expression instanceof Binary binary)) {
      return Optional.empty();
    }
    if (!isVector(binary.left()) || !isVector(binary.right())) {
      return Optional.of(describeThreshold(binary));
    }
    if (binary.operator() == BinaryOperator.UNLESS) {
      return Optional.of("every series on the left of unless has a match on the right");
    }
    return Optional.of(
        binary.operator().isComparison() && !isEmpty(evaluator.apply(asBool(binary)))
            ? "no value is %s the matching value on the right".formatted(binary.operator().symbol())
            : describeMismatch(binary));
  }

  /** Adds the {@code bool} modifier, so that a false comparison yields 0. */
  private static Expr asBool(Binary binary) {
    return binary.withBool(true);
  }

  private String describeThreshold(Binary binary) {
    boolean isLeft = isVector(binary.left());
    DoubleSummaryStatistics values =
        values(evaluator.apply(isLeft ? binary.left() : binary.right()));
    String operator = binary.operator().symbol();
    String condition =
        isLeft
            ? "is " + operator + " " + PromqlEngine.format(binary.right())
            : "satisfies " + PromqlEngine.format(binary.left()) + " " + operator;
    return values.getCount() == 0
        ? "no value %s: all are NaN".formatted(condition)
        : "no value %s: %s"
            .formatted(
                condition,
                values.getMin() == values.getMax()
                    ? "the value is " + number(values.getMin())
                    : "values range from %s to %s"
                        .formatted(number(values.getMin()), number(values.getMax())));
  }

  /** Explains a failed vector match by the labels that have no value in common. */
  private String describeMismatch(Binary binary) {
    List<Labels> left = labels(evaluator.apply(binary.left()));
    List<Labels> right = labels(evaluator.apply(binary.right()));
    List<String> differing = new ArrayList<>();
    List<String> shared = new ArrayList<>();
    for (String name : matchingLabels(binary.matching(), left, right)) {
      NavigableSet<String> leftValues = values(name, left);
      NavigableSet<String> rightValues = values(name, right);
      if (leftValues.stream().anyMatch(rightValues::contains)) {
        shared.add(name);
      } else {
        differing.add("%s (%s and %s)".formatted(name, example(leftValues), example(rightValues)));
      }
    }
    String start = "no series on the left of " + binary.operator().symbol();
    if (differing.isEmpty()) {
      return start + " has the same label set as a series on the right";
    }
    String advice = shared.isEmpty() ? "" : "; try on (" + String.join(", ", shared) + ")";
    return start
        + " has a match on the right: the labels differ in "
        + String.join(", ", differing)
        + advice;
  }

  /** The label names used for matching. */
  private static Collection<String> matchingLabels(
      Matching matching, List<Labels> left, List<Labels> right) {
    if (matching.isOn()) {
      return matching.labels();
    }
    NavigableSet<String> names = new TreeSet<>();
    left.forEach(each -> names.addAll(each.names()));
    right.forEach(each -> names.addAll(each.names()));
    names.remove(Labels.NAME);
    matching.labels().forEach(names::remove);
    return names;
  }

  private static NavigableSet<String> values(String name, List<Labels> series) {
    return series.stream()
        .map(each -> each.get(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String example(NavigableSet<String> values) {
    return values.first().isEmpty() ? "none" : values.first();
  }

  private static boolean isVector(Expr expression) {
    return PromqlEngine.typeOf(expression) == ValueType.VECTOR;
  }

  static boolean isEmpty(PromqlResult result) {
    return (result instanceof Vector vector && vector.samples().isEmpty())
        || (result instanceof Matrix matrix && matrix.series().isEmpty());
  }

  static List<Labels> labels(PromqlResult result) {
    return result instanceof Vector vector
        ? vector.samples().stream().map(PromqlResult.Sample::labels).toList()
        : ((Matrix) result).series().stream().map(PromqlResult.Points::labels).toList();
  }

  private static DoubleSummaryStatistics values(PromqlResult result) {
    DoubleSummaryStatistics values = new DoubleSummaryStatistics();
    if (result instanceof Vector vector) {
      vector.samples().forEach(each -> add(each.value(), values));
    } else if (result instanceof Matrix matrix) {
      for (PromqlResult.Points each : matrix.series()) {
        for (int i = 0; i < each.samples().size(); i++) {
          add(each.samples().valueAt(i), values);
        }
      }
    }
    return values;
  }

  private static void add(double value, DoubleSummaryStatistics values) {
    if (!Double.isNaN(value)) {
      values.accept(value);
    }
  }

  private static String number(double value) {
    return Double.isInfinite(value)
        ? value > 0 ? "+Inf" : "-Inf"
        : new BigDecimal(value).round(DIGITS).stripTrailingZeros().toPlainString();
  }
}
