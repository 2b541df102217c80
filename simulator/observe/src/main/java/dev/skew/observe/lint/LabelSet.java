package dev.skew.observe.lint;

import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Call;
import dev.skew.observe.promql.Expr.StringLiteral;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The label names that the series of an expression may have.
 *
 * @param added the labels that a rule sets on them
 */
record LabelSet(Expr expression, Collection<String> added) {

  /** Stands for all the labels that an expression does not mention. */
  private static final String ANY_OTHER = "";

  static LabelSet of(Expr expression) {
    return new LabelSet(expression, List.of());
  }

  boolean mayHave(String name) {
    return added.contains(name) || mayHave(expression, name);
  }

  /** Whether the series have no labels, so that there is at most one. */
  boolean isEmpty() {
    return added.isEmpty()
        && !mayHave(ANY_OTHER)
        && ExprTrees.walk(expression).flatMap(LabelSet::mentionedBy).noneMatch(this::mayHave);
  }

  private static boolean mayHave(Expr node, String name) {
    if (node instanceof VectorSelector selector) {
      return !selector.matchers().contains(LabelMatcher.equal(name, ""));
    }
    return writtenBy(node).anyMatch(name::equals)
        || sourcesOf(node, name).anyMatch(source -> mayHave(source, name));
  }

  /** The operands from which the result can take a label. */
  private static Stream<Expr> sourcesOf(Expr node, String name) {
    Stream<Expr> copying =
        node.children().stream().filter(operand -> LabelFlow.copies(node, operand, name));
    if (node instanceof Call call) {
      return isAbsence(call)
          ? Stream.empty()
          : ExprTrees.isCall(call, List.of("info")) ? Stream.of(call.arguments().get(0)) : copying;
    }
    // The right side of a pair has a label only if the left side has it.
    return node instanceof Binary binary && binary.operator() != BinaryOperator.OR
        ? copying.limit(1)
        : copying;
  }

  /** The labels that an operation may add. One of its string arguments names such a label. */
  private static Stream<String> writtenBy(Expr node) {
    if (node instanceof Binary binary) {
      return binary.matching().included().stream();
    }
    if (node instanceof Call call && isAbsence(call)) {
      return Stream.ofNullable(ExprTrees.selected(call.arguments().get(0)))
          .flatMap(selector -> selector.matchers().stream())
          .map(LabelMatcher::name);
    }
    return node.children().stream()
        .filter(StringLiteral.class::isInstance)
        .map(each -> ((StringLiteral) each).value());
  }

  private static Stream<String> mentionedBy(Expr node) {
    List<String> listed =
        node instanceof Aggregate aggregate
            ? aggregate.grouping().labels()
            : node instanceof Binary binary ? binary.matching().labels() : List.of();
    return Stream.concat(listed.stream(), writtenBy(node));
  }

  private static boolean isAbsence(Call call) {
    return call.function().name().startsWith("absent");
  }
}
