package dev.skew.observe.lint;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Parens;
import dev.skew.observe.promql.Expr.Unary;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Helpers for inspecting PromQL syntax trees. */
final class ExprTrees {

  private ExprTrees() {}

  /** Returns an expression and all its subexpressions. */
  static Stream<Expr> walk(Expr expression) {
    return Stream.concat(
        Stream.of(expression), expression.children().stream().flatMap(ExprTrees::walk));
  }

  /** Returns those of one type. */
  static <T extends Expr> Stream<T> walk(Expr expression, Class<T> type) {
    return walk(expression).filter(type::isInstance).map(type::cast);
  }

  static Expr stripParens(Expr expression) {
    return expression instanceof Parens parens ? stripParens(parens.inner()) : expression;
  }

  static boolean isVector(Expr expression) {
    return PromqlEngine.typeOf(expression) == ValueType.VECTOR;
  }

  static boolean isCall(Expr expression, List<String> names) {
    return expression instanceof Call call && names.contains(call.function().name());
  }

  /** Whether a binary operation matches one-to-one on all labels. */
  static boolean matchesAllLabels(Binary binary) {
    Matching matching = binary.matching();
    return isVector(binary.left())
        && isVector(binary.right())
        && !matching.isOn()
        && matching.labels().isEmpty()
        && matching.many() == Matching.Many.NONE;
  }

  /** Returns the selector whose series map one-to-one to the expression's, or null. */
  static @Nullable VectorSelector selected(Expr expression) {
    Expr bare = stripParens(expression);
    if (bare instanceof VectorSelector selector) {
      return selector;
    }
    if (bare instanceof MatrixSelector matrix) {
      return matrix.vector();
    }
    if (bare instanceof Unary unary) {
      return selected(unary.operand());
    }
    if (bare instanceof Binary binary && !isVector(binary.right()) && !binary.operator().isSet()) {
      return selected(binary.left());
    }
    return bare instanceof Call call && !call.arguments().isEmpty() && preservesLabels(call)
        ? selected(call.arguments().get(call.arguments().size() - 1))
        : null;
  }

  /** Whether a function returns one series per input series, with unchanged labels. */
  private static boolean preservesLabels(Call call) {
    String name = call.function().name();
    return call.arguments().size() == 1 && !name.startsWith("absent") && !name.equals("scalar");
  }
}
