package dev.skew.rehearse.tune.rule;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds how each series that an alert reads must change for it to fire. */
public final class Triggers {

  private static final int MAX_DEPTH = 400;
  private static final int MAX_STEPS = 100_000;

  /**
   * What a selector contributes to firing.
   *
   * @param limit the value that it must cross, or NaN. It is per second for a counter, and relative
   *     to the present for a timestamp.
   */
  public record Trigger(VectorSelector selector, Trend trend, double limit) {}

  /** What the value of a subexpression must do. */
  private record Goal(Trend trend, double limit) {

    /** The subexpression only has to return a series. */
    static final Goal EXISTS = new Goal(Trend.DIFFERS, Double.NaN);

    static final Goal ABSENT = new Goal(Trend.ABSENT, Double.NaN);

    Goal unbounded() {
      return new Goal(trend, Double.NaN);
    }

    /** The goal of x, if this is the goal of {@code x * factor + offset}. */
    Goal before(double factor, double offset) {
      return new Goal(factor < 0 ? trend.reversed() : trend, (limit - offset) / factor);
    }
  }

  private final RecordingRules recorded;
  private final Set<Trigger> found = new LinkedHashSet<>();
  private int depth;
  private int steps;

  private Triggers(List<RuleGroup> groups) {
    this.recorded = RecordingRules.of(groups);
  }

  /** The triggers of an alert, also through the recording rules of these groups. */
  public static List<Trigger> of(Rule.Alerting alert, List<RuleGroup> groups) {
    Triggers triggers = new Triggers(groups);
    triggers.walk(alert.expression(), Goal.EXISTS);
    return List.copyOf(triggers.found);
  }

  private void walk(Expr expression, Goal goal) {
    if (depth >= MAX_DEPTH || ++steps > MAX_STEPS) {
      return;
    }
    depth++;
    if (expression instanceof VectorSelector selector) {
      found.add(new Trigger(selector, goal.trend, goal.limit));
      recorded.writersOf(selector).forEach(each -> walk(each.expression(), goal));
    } else if (expression instanceof Binary binary) {
      binary(binary, goal);
    } else if (expression instanceof Expr.Call call) {
      call.arguments().forEach(each -> walk(each, inside(call, goal)));
    } else if (expression instanceof Expr.Aggregate count
        && count.operator() == AggregateOperator.COUNT) {
      count(count.operand(), goal);
    } else {
      boolean isNegated = expression instanceof Expr.Unary unary && unary.isNegative();
      expression.children().forEach(each -> walk(each, goal.before(isNegated ? -1 : 1, 0)));
    }
    depth--;
  }

  private static Goal inside(Expr.Call call, Goal goal) {
    return switch (call.function().name()) {
      case "absent", "absent_over_time" -> Goal.ABSENT;
      case "predict_linear" -> new Goal(Trend.PREDICTED, Double.NaN);
      case "changes", "resets" -> new Goal(Trend.CHANGES, Double.NaN);
      case "increase" -> goal.before(ExpressionTraits.windowMillis(call) / 1e3, 0);
      case "deriv", "delta", "idelta", "histogram_quantile", "sum_over_time", "count_over_time" ->
          goal.unbounded();
      default -> goal;
    };
  }

  /** A count of unfiltered series depends only on their existence, as does a number of CPUs. */
  private void count(Expr operand, Goal goal) {
    if (goal.trend == Trend.ABSENT) {
      walk(operand, goal);
    } else if (ExpressionTraits.compares(operand)) {
      walk(operand, Goal.EXISTS);
    } else if (goal.trend == Trend.RISES) {
      walk(operand, goal.unbounded());
    } else if (!Double.isNaN(goal.limit)) {
      walk(operand, Goal.ABSENT);
    }
  }

  private void binary(Binary binary, Goal goal) {
    if (binary.operator().isComparison()) {
      comparison(binary, goal);
    } else if (binary.operator().isSet()) {
      walk(binary.left(), goal);
      if (binary.operator() == BinaryOperator.UNLESS) {
        exception(binary.left(), binary.right());
      } else {
        walk(binary.right(), binary.operator() == BinaryOperator.OR ? goal : Goal.EXISTS);
      }
    } else {
      arithmetic(binary, goal);
    }
  }

  /** In {@code x offset 1h unless x} or {@code x unless up}, a series must disappear. */
  private void exception(Expr left, Expr right) {
    Set<String> metrics = ExpressionTraits.metrics(right);
    if (right instanceof Expr.Parens parens) {
      exception(left, parens.inner());
    } else if (right instanceof Binary test && test.operator().isComparison()) {
      sides(test, trendOf(test).reversed());
    } else if (metrics.equals(Set.of("up"))
        || ExpressionTraits.metrics(left).containsAll(metrics)) {
      walk(right, Goal.ABSENT);
    }
  }

  /**
   * Within another condition, a comparison also passes its value on, and one with 0 only does that.
   */
  private void comparison(Binary test, Goal goal) {
    boolean isNested = !goal.equals(Goal.EXISTS) && !test.isBool();
    if (isNested) {
      walk(test.left().readsSeries() ? test.left() : test.right(), goal);
    }
    if (!isNested || constant(test.right()) != 0 || trendOf(test) != Trend.RISES) {
      boolean isDenied = goal.trend == Trend.ABSENT || (test.isBool() && goal.trend == Trend.FALLS);
      sides(test, isDenied ? trendOf(test).reversed() : trendOf(test));
    }
  }

  private void sides(Binary test, Trend left) {
    walk(test.left(), new Goal(left, constant(test.right())));
    walk(test.right(), new Goal(left.reversed(), constant(test.left())));
  }

  /** How the left side must change. */
  private static Trend trendOf(Binary test) {
    boolean isZero = constant(test.right()) == 0;
    return switch (test.operator()) {
      case GREATER, GREATER_OR_EQUAL -> Trend.RISES;
      case LESS, LESS_OR_EQUAL -> Trend.FALLS;
      case EQUAL -> isZero ? Trend.FALLS : Trend.DIFFERS;
      default -> isZero ? Trend.RISES : Trend.DIFFERS;
    };
  }

  private void arithmetic(Binary binary, Goal goal) {
    double left = constant(binary.left());
    double right = constant(binary.right());
    if (binary.operator() == BinaryOperator.MULTIPLY && (left == 0 || right == 0)) {
      return; // a default value, as in x or 0 * absent(x)
    }
    boolean isJoin = binary.matching().many() != Expr.Matching.Many.NONE;
    List<Goal> goals =
        switch (binary.operator()) {
          case ADD -> List.of(goal.before(1, right), goal.before(1, left));
          case SUBTRACT -> List.of(goal.before(1, -right), goal.before(-1, left));
          case MULTIPLY -> List.of(isJoin ? goal : goal.before(right, 0), goal.before(left, 0));
          case DIVIDE -> List.of(goal.before(1 / right, 0), new Goal(Trend.NONE, Double.NaN));
          default -> List.of(goal.unbounded(), goal.unbounded());
        };
    walk(binary.left(), goals.get(0));
    walk(binary.right(), goals.get(1));
  }

  /** The value of an expression without series, in which {@code time()} is 0; otherwise NaN. */
  private static double constant(Expr expression) {
    if (expression instanceof Expr.Call call) {
      return call.function().name().equals("time") ? 0 : Double.NaN;
    }
    if (expression instanceof Expr.Parens parens) {
      return constant(parens.inner());
    }
    if (expression instanceof Binary binary) {
      return Threshold.calculate(
              binary.operator(), constant(binary.left()), constant(binary.right()))
          .orElse(Double.NaN);
    }
    return Threshold.number(expression).orElse(Double.NaN);
  }
}
