package dev.skew.observe.lint;

import dev.skew.observe.promql.AggregateOperator;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Unary;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Helpers for inspecting PromQL syntax trees. */
public final class ExprTrees {

  private static final List<String> KEEPING_UNIT =
      List.of("avg_over_time", "min_over_time", "max_over_time", "last_over_time", "round");

  private ExprTrees() {}

  /** Returns an expression and all its subexpressions, parents first and in source order. */
  public static Stream<Expr> walk(Expr expression) {
    List<Expr> all = new ArrayList<>();
    collect(expression, all);
    return all.stream();
  }

  private static void collect(Expr expression, List<Expr> into) {
    into.add(expression);
    expression.children().forEach(each -> collect(each, into));
  }

  /** Returns those of one type. */
  public static <T extends Expr> Stream<T> walk(Expr expression, Class<T> type) {
    return walk(expression).filter(type::isInstance).map(type::cast);
  }

  /** Whether a node is in a tree. Equal nodes at other positions do not count. */
  @SuppressWarnings("ReferenceEquality")
  static boolean contains(Expr tree, Expr node) {
    return walk(tree).anyMatch(each -> each == node);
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

  /** Whether each series is paired with itself because the operands are written alike. */
  static boolean hasEqualOperands(Binary binary) {
    return matchesAllLabels(binary)
        && binary.left().withoutParens().equals(binary.right().withoutParens());
  }

  /** Whether the result of an aggregation keeps a label of its operand. */
  public static boolean keeps(Aggregate aggregate, String label) {
    return aggregate.operator() == AggregateOperator.TOPK
        || aggregate.operator() == AggregateOperator.BOTTOMK
        || aggregate.grouping().keeps(label);
  }

  public static boolean isDivision(Expr expression) {
    return expression instanceof Binary binary && binary.operator() == BinaryOperator.DIVIDE;
  }

  static boolean isMean(Expr expression) {
    return isCall(expression, List.of("avg_over_time", "rate", "irate"))
        || (expression instanceof Aggregate aggregate
            && aggregate.operator() == AggregateOperator.AVG);
  }

  /** Whether a function or aggregation looks only at which series exist. */
  static boolean ignoresValues(Expr expression) {
    return isCall(
            expression,
            List.of("absent", "absent_over_time", "count_over_time", "present_over_time"))
        || (expression instanceof Aggregate aggregate
            && (aggregate.operator() == AggregateOperator.COUNT
                || aggregate.operator() == AggregateOperator.COUNT_VALUES
                || aggregate.operator() == AggregateOperator.GROUP));
  }

  /** The operands of the outermost {@code or}, or else the expression. */
  static List<Expr> alternatives(Expr expression) {
    Expr bare = expression.withoutParens();
    return bare instanceof Binary binary && binary.operator() == BinaryOperator.OR
        ? binary.children().stream().flatMap(each -> alternatives(each).stream()).toList()
        : List.of(bare);
  }

  /** The operand whose values an expression picks, adds up or rounds, in the same unit. */
  static Optional<Expr> valueSource(Expr expression) {
    if (expression instanceof Aggregate aggregate) {
      return switch (aggregate.operator()) {
        case SUM, AVG, MIN, MAX, TOPK, BOTTOMK -> Optional.of(aggregate.operand());
        default -> Optional.empty();
      };
    }
    return expression instanceof MatrixSelector
            || expression instanceof Expr.Subquery
            || isCall(expression, KEEPING_UNIT)
        ? Optional.of(expression.children().get(0))
        : Optional.empty();
  }

  /** The labels by which an expression selects or groups. */
  static Stream<String> labelsUsed(Expr expression) {
    return Stream.concat(
        walk(expression, VectorSelector.class)
            .flatMap(each -> each.matchers().stream())
            .map(LabelMatcher::name),
        walk(expression, Aggregate.class)
            .filter(each -> !each.grouping().isWithout())
            .flatMap(each -> each.grouping().labels().stream()));
  }

  /** An expression without its multiplications by scalars. */
  static Expr withoutFactor(Expr expression) {
    Expr bare = expression.withoutParens();
    return bare instanceof Binary product
            && product.operator() == BinaryOperator.MULTIPLY
            && isVector(product.left()) != isVector(product.right())
        ? withoutFactor(isVector(product.left()) ? product.left() : product.right())
        : bare;
  }

  /** Returns the selector whose series map one-to-one to the expression's, or null. */
  static @Nullable VectorSelector selected(Expr expression) {
    Expr bare = expression.withoutParens();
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
