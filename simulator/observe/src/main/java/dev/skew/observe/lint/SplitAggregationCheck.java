package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Set;

/**
 * Finds {@code without (instance)} where another label, such as {@code pod}, identifies the target.
 */
final class SplitAggregationCheck implements RuleLint.Check {

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    List<Aggregate> aggregates =
        ExprTrees.walk(rule.expression(), Aggregate.class)
            .filter(
                each ->
                    each.grouping().isWithout() && each.grouping().labels().contains("instance"))
            .toList();
    for (Aggregate aggregate : aggregates) {
      List<String> names = splittingLabels(rule, aggregate, findings.context());
      if (!names.isEmpty()) {
        String kept = String.join(", ", names);
        findings.add(
            LintKind.SPLIT_AGGREGATION,
            Finding.Effect.NONE,
            aggregate,
            "%s does not aggregate across targets, because the profile gives each target its own %s"
                .formatted(rule.name(), kept),
            "also aggregate without %s, or remove it from the profile if your targets lack it"
                .formatted(kept));
        return;
      }
    }
  }

  /**
   * The labels that identify a target and remain in the results of the aggregation and the rule.
   */
  private static List<String> splittingLabels(Rule rule, Aggregate aggregate, LintContext context) {
    Set<Labels> results = context.possibleLabels(rule.expression());
    return context.possibleLabels(aggregate).stream()
        .flatMap(each -> context.identifyingLabels(each.get("job")).stream().filter(each::has))
        .distinct()
        .filter(name -> results.isEmpty() || results.stream().anyMatch(each -> each.has(name)))
        .sorted()
        .toList();
  }
}
