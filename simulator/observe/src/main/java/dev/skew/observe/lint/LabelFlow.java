package dev.skew.observe.lint;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;

/** Tells which labels an operation copies unchanged from an operand to its result. */
public final class LabelFlow {
  private LabelFlow() {}

  /** Of the matchers on the result, those that the series of an operand must satisfy too. */
  public static List<LabelMatcher> inherited(
      Expr result, Expr operand, List<LabelMatcher> matchers) {
    return matchers.stream().filter(each -> copies(result, operand, each.name())).toList();
  }

  static boolean copies(Expr result, Expr operand, String label) {
    if (isScalar(operand)) {
      return false;
    }
    if (result instanceof Expr.Aggregate aggregate) {
      return copiedBy(aggregate, label);
    }
    if (result instanceof Expr.Binary binary) {
      return copiedBy(binary, operand, label);
    }
    return !(result instanceof Expr.Call call) || copiedBy(call, label);
  }

  private static boolean copiedBy(Expr.Aggregate aggregate, String label) {
    boolean isGrouped = aggregate.grouping().keeps(label);
    return switch (aggregate.operator()) {
      case TOPK, BOTTOMK -> true;
      case COUNT_VALUES -> isGrouped && !firstText(aggregate).contains(label);
      default -> isGrouped;
    };
  }

  private static boolean copiedBy(Expr.Binary binary, Expr operand, String label) {
    if (binary.operator() == BinaryOperator.OR
        || binary.children().stream().anyMatch(LabelFlow::isScalar)) {
      return true;
    }
    boolean isLeft = operand.equals(binary.left());
    if (binary.operator().isSet()) {
      return isLeft;
    }
    Expr.Matching matching = binary.matching();
    return switch (matching.many()) {
      case LEFT -> isLeft && !matching.included().contains(label);
      case RIGHT -> !isLeft && !matching.included().contains(label);
      case NONE -> matching.compares(label);
    };
  }

  private static boolean copiedBy(Expr.Call call, String label) {
    return switch (call.function().name()) {
      case "label_replace", "label_join" -> !firstText(call).contains(label);
      case "histogram_quantile", "histogram_fraction" -> !label.equals("le");
      case "info" -> false;
      default -> true;
    };
  }

  /** The first string argument, which names the label that is written. */
  public static List<String> firstText(Expr expression) {
    return expression.children().stream()
        .filter(Expr.StringLiteral.class::isInstance)
        .map(each -> ((Expr.StringLiteral) each).value())
        .limit(1)
        .toList();
  }

  public static boolean isScalar(Expr expression) {
    return PromqlEngine.typeOf(expression) == ValueType.SCALAR;
  }
}
