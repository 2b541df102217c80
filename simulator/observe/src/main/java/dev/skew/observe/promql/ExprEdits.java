package dev.skew.observe.promql;

import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Parens;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.Unary;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Builds and changes syntax trees, with the parentheses that their text needs. */
public final class ExprEdits {

  private ExprEdits() {}

  public static Call call(String function, Expr argument) {
    return new Call(PromqlEngine.function(function), List.of(argument), argument.span());
  }

  public static Aggregate sum(Expr operand, Expr.Grouping grouping) {
    return new Aggregate(
        AggregateOperator.SUM, operand.withoutParens(), null, grouping, operand.span());
  }

  public static Binary binary(Expr left, BinaryOperator operator, Expr right) {
    return new Binary(
        operator,
        operand(left, operator, true),
        operand(right, operator, false),
        false,
        Matching.DEFAULT,
        left.span());
  }

  /** Replaces one node. Equal nodes at other positions remain. */
  @SuppressWarnings("ReferenceEquality")
  public static Expr replace(Expr tree, Expr node, Expr replacement) {
    return rewrite(tree, each -> each == node ? Optional.of(replacement) : Optional.empty());
  }

  public static Expr replaceSelectors(Expr tree, Function<VectorSelector, Expr> change) {
    return rewrite(
        tree,
        each ->
            each instanceof VectorSelector selector
                ? Optional.of(change.apply(selector))
                : Optional.empty());
  }

  /** Replaces the outermost nodes for which a function has a result. */
  public static Expr rewrite(Expr tree, Function<Expr, Optional<Expr>> change) {
    Optional<Expr> changed = change.apply(tree);
    if (changed.isPresent()) {
      return changed.get();
    }
    List<Expr> parts = tree.children().stream().map(each -> rewrite(each, change)).toList();
    if (tree instanceof Binary old) {
      return old.withOperands(
          operand(parts.get(0), old.operator(), true),
          operand(parts.get(1), old.operator(), false));
    }
    if (tree instanceof Aggregate old) {
      Expr parameter = old.parameter() == null ? null : parts.get(0);
      return new Aggregate(
          old.operator(), parts.get(parts.size() - 1), parameter, old.grouping(), old.span());
    }
    if (tree instanceof Call old) {
      return new Call(old.function(), parts, old.span());
    }
    if (tree instanceof Subquery old) {
      return new Subquery(
          enclosed(parts.get(0)), old.rangeMillis(), old.stepMillis(), old.shift(), old.span());
    }
    if (tree instanceof MatrixSelector old) {
      return new MatrixSelector((VectorSelector) parts.get(0), old.rangeMillis(), old.span());
    }
    if (tree instanceof Unary old) {
      return new Unary(
          old.isNegative(), operand(parts.get(0), BinaryOperator.MULTIPLY, false), old.span());
    }
    return tree instanceof Parens ? new Parens(parts.get(0), tree.span()) : tree;
  }

  /** Encloses an operand unless it binds more tightly than the operator next to it. */
  private static Expr operand(Expr operand, BinaryOperator next, boolean isLeft) {
    if (!(operand instanceof Binary binary)) {
      return operand;
    }
    int tighter = binary.operator().precedence() - next.precedence();
    boolean isAssociated = tighter == 0 && isLeft != (next == BinaryOperator.POWER);
    return tighter > 0 || isAssociated ? operand : enclosed(operand);
  }

  private static Expr enclosed(Expr operand) {
    return operand instanceof Binary ? new Parens(operand, operand.span()) : operand;
  }
}
