package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Finds binary operations with unintended precedence or vector matching on the same metric. */
final class OperandCheck implements RuleLint.Check {

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    ExprTrees.walk(rule.expression(), Binary.class)
        .filter(binary -> !binary.operator().isSet())
        .forEach(
            binary -> {
              checkPrecedence(binary, findings);
              checkMatching(binary, findings);
            });
  }

  /** {@code a - b / a} means {@code a - (b / a)}, which is almost always a bug. */
  private static void checkPrecedence(Binary binary, FindingCollector findings) {
    if (binary.operator() == BinaryOperator.SUBTRACT
        && binary.right() instanceof Binary ratio
        && ratio.operator() == BinaryOperator.DIVIDE
        && ExprTrees.stripParens(ratio.right()).equals(ExprTrees.stripParens(binary.left()))) {
      Binary difference =
          new Binary(
              BinaryOperator.SUBTRACT,
              binary.left(),
              ratio.left(),
              false,
              binary.matching(),
              binary.span());
      findings.add(
          "precedence",
          binary,
          "division binds tighter than subtraction: a - b / a means a - (b / a)",
          "(%s) / %s"
              .formatted(PromqlEngine.format(difference), PromqlEngine.format(ratio.right())));
    }
  }

  private static void checkMatching(Binary binary, FindingCollector findings) {
    VectorSelector left = ExprTrees.selected(binary.left());
    VectorSelector right = ExprTrees.selected(binary.right());
    if (left == null
        || right == null
        || !ExprTrees.matchesAllLabels(binary)
        || !left.metric().equals(right.metric())
        || !Objects.equals(left.shift(), right.shift())) {
      return;
    }
    Set<String> conflicting = differing(left, right);
    if (!conflicting.isEmpty()) {
      findings.add(
          "no-partner",
          binary,
          "never returns a result: vector matching fails because the operands differ in %s"
              .formatted(String.join(", ", conflicting)),
          joined(binary, " ignoring (" + String.join(", ", conflicting) + ") "));
    } else if (isNarrower(left, right) || isNarrower(right, left)) {
      findings.add(
          "own-partner",
          binary,
          "matches on all labels, so each series is paired with itself and the result"
              + " is always "
              + constant(binary.operator()),
          summed(binary.left()) + " " + binary.operator().symbol() + " " + summed(binary.right()));
    }
  }

  private static String constant(BinaryOperator operator) {
    return switch (operator) {
      case DIVIDE -> "1";
      case SUBTRACT -> "0";
      default -> "computed from two identical values";
    };
  }

  private static String joined(Binary binary, String matching) {
    return PromqlEngine.format(binary.left())
        + " "
        + binary.operator().symbol()
        + matching
        + PromqlEngine.format(binary.right());
  }

  private static String summed(Expr expression) {
    return "sum(" + PromqlEngine.format(ExprTrees.stripParens(expression)) + ")";
  }

  /** Returns the labels that the two selectors fix to different values. */
  private static Set<String> differing(VectorSelector left, VectorSelector right) {
    Set<String> names = new TreeSet<>();
    for (LabelMatcher one : left.matchers()) {
      for (LabelMatcher other : right.matchers()) {
        boolean areFixed =
            one.kind() == LabelMatcher.Kind.EQUAL && other.kind() == LabelMatcher.Kind.EQUAL;
        if (areFixed && one.name().equals(other.name()) && !one.value().equals(other.value())) {
          names.add(one.name());
        }
      }
    }
    return names;
  }

  /** Whether one selector selects a subset of the other's series. */
  private static boolean isNarrower(VectorSelector one, VectorSelector other) {
    Set<LabelMatcher> matchers = new HashSet<>(one.matchers());
    Set<LabelMatcher> others = new HashSet<>(other.matchers());
    return matchers.size() > others.size() && matchers.containsAll(others);
  }
}
