package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.Binary;
import dev.skew.observe.promql.Expr.Matching;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Finds operands that vector matching cannot pair because they are aggregated differently. */
final class MatchingCheck implements RuleLint.Check {

  private static final List<String> ALWAYS_PRESENT = List.of("instance", "job");

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    ExprTrees.walk(rule.expression(), Binary.class)
        .filter(each -> !each.operator().isSet() || each.operator() == BinaryOperator.AND)
        .filter(each -> ExprTrees.isVector(each.left()) && ExprTrees.isVector(each.right()))
        .forEach(each -> inspect(each, findings));
  }

  private static void inspect(Binary binary, FindingCollector findings) {
    List<String> left = oneSided(binary.left(), binary.right(), binary.matching(), findings);
    List<String> right = oneSided(binary.right(), binary.left(), binary.matching(), findings);
    List<String> names = Stream.concat(left.stream(), right.stream()).toList();
    // Rules often group by an optional label, such as cluster, so one extra label is inconclusive.
    if (!Collections.disjoint(names, ALWAYS_PRESENT) || (!left.isEmpty() && !right.isEmpty())) {
      findings.add(
          "no-partner",
          binary,
          "never returns a result: vector matching fails on labels that only one operand has: "
              + String.join(", ", names),
          "aggregate both operands by the same labels, or match with on (...)");
    }
  }

  private static List<String> oneSided(
      Expr one, Expr other, Matching matching, FindingCollector findings) {
    LabelSet possible = LabelSet.of(other);
    return expected(one, findings.context()).stream()
        .filter(
            name -> matching.labels().contains(name) == matching.isOn() && !possible.mayHave(name))
        .toList();
  }

  /** The labels that an operand is grouped by, or that every scraped series has. */
  private static List<String> expected(Expr expression, LintContext context) {
    Expr bare = ExprTrees.stripParens(expression);
    if (bare instanceof Binary binary && !ExprTrees.isVector(binary.right())) {
      return expected(binary.left(), context);
    }
    List<String> names = List.of();
    VectorSelector selector = ExprTrees.selected(bare);
    if (bare instanceof Aggregate aggregate && !aggregate.grouping().isWithout()) {
      names = aggregate.grouping().labels();
    } else if (selector != null
        && selector.metric().matches("[a-z]\\w*")
        && !context.isRecorded(selector.metric())) {
      names = ALWAYS_PRESENT;
    }
    return names.stream().filter(LabelSet.of(bare)::mayHave).toList();
  }
}
