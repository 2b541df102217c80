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
import java.util.stream.Collectors;

/** Operators whose sides do not mean what they seem to: series find others by all labels. */
final class PartnerCheck implements RuleLint.Check {

  @Override
  public void look(Rule rule, RuleGroup group, Findings findings) {
    Trees.all(rule.expression())
        .filter(Binary.class::isInstance)
        .map(Binary.class::cast)
        .filter(binary -> !binary.operator().isSet())
        .forEach(
            binary -> {
              lookAtPrecedence(binary, findings);
              lookAtPartners(binary, findings);
            });
  }

  /** {@code a - b / a} is {@code a - (b / a)}, which nobody wants. */
  private static void lookAtPrecedence(Binary binary, Findings findings) {
    if (binary.operator() == BinaryOperator.SUBTRACT
        && binary.right() instanceof Binary ratio
        && ratio.operator() == BinaryOperator.DIVIDE
        && Trees.bare(ratio.right()).equals(Trees.bare(binary.left()))) {
      findings.add(
          "precedence",
          binary,
          "division binds tighter than subtraction: a - b / a means a - (b / a)",
          "(%s) / %s"
              .formatted(
                  PromqlEngine.format(
                      Trees.binary(BinaryOperator.SUBTRACT, binary.left(), ratio.left(), binary)),
                  PromqlEngine.format(ratio.right())));
    }
  }

  private static void lookAtPartners(Binary binary, Findings findings) {
    VectorSelector left = Trees.selected(binary.left());
    VectorSelector right = Trees.selected(binary.right());
    if (left == null
        || right == null
        || !Trees.matchesAllLabels(binary)
        || !left.metric().equals(right.metric())
        || !Objects.equals(left.shift(), right.shift())) {
      return;
    }
    Set<String> apart = differing(left, right);
    if (!apart.isEmpty()) {
      findings.add(
          "no-partner",
          binary,
          "never returns a result: vector matching fails because the operands differ in %s"
              .formatted(String.join(", ", apart)),
          joined(binary, " ignoring (" + String.join(", ", apart) + ") "));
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
    return "sum(" + PromqlEngine.format(Trees.bare(expression)) + ")";
  }

  /** Labels that are to have one value on the left and another on the right. */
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

  /** Whether one side selects some of the other's series. */
  private static boolean isNarrower(VectorSelector one, VectorSelector other) {
    Set<LabelMatcher> matchers = new HashSet<>(one.matchers());
    Set<LabelMatcher> others = other.matchers().stream().collect(Collectors.toSet());
    return matchers.size() > others.size() && matchers.containsAll(others);
  }
}
