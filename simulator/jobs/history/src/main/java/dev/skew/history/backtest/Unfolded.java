package dev.skew.history.backtest;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.lint.RecordingRules;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * An expression in which recorded series are replaced by what computes them.
 *
 * @param addedLabels the labels that the replaced rules set
 */
public record Unfolded(Expr expression, List<String> addedLabels) {

  /** Ends the recursion of a rule that reads its own output. */
  private static final int MAX_DEPTH = 5;

  /** Takes the names of the rules whose inputs are missing, which stay as they are. */
  static Unfolded of(Expr expression, RecordingRules rules, List<String> stored) {
    Set<String> added = new TreeSet<>();
    Expr unfolded = expression;
    for (int depth = 0; depth < MAX_DEPTH; depth++) {
      Expr outer = unfolded;
      unfolded =
          ExprEdits.replaceSelectors(
              outer,
              selector -> {
                List<Rule> writers = rules.writersOf(selector);
                if (writers.size() != 1
                    || stored.contains(selector.metric())
                    || !selector.shift().equals(Expr.Shift.NONE)
                    || isUnderRange(selector, outer)) {
                  return selector;
                }
                Rule.Recording writer = (Rule.Recording) writers.get(0);
                writer.labels().names().forEach(added::add);
                return narrowed(writer, selector);
              });
    }
    return new Unfolded(unfolded, List.copyOf(added));
  }

  /** A range selector needs a series, and cannot take an expression. */
  private static boolean isUnderRange(Expr.VectorSelector selector, Expr tree) {
    return ExprTrees.walk(tree, Expr.MatrixSelector.class)
        .anyMatch(each -> each.vector().equals(selector));
  }

  private static Expr narrowed(Rule.Recording writer, Expr.VectorSelector selector) {
    Expr expression = writer.expression();
    for (LabelMatcher matcher : selector.matchers()) {
      if (!writer.labels().has(matcher.name())) {
        expression = ExprEdits.replaceSelectors(expression, each -> each.narrowedBy(matcher));
      }
    }
    return expression;
  }
}
