package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.VectorSelector;
import java.util.List;
import java.util.Set;

/** Notes grouping of scrape metrics such as {@code up} by a label that nothing else mentions. */
final class TargetLabelCheck implements RuleLint.Check {

  static final Set<String> SCRAPE_METRICS =
      Set.of("up", "scrape_duration_seconds", "scrape_samples_scraped");

  static final Set<String> COMMON_TARGET_LABELS =
      Set.of(
          "job",
          "instance",
          "cluster",
          "region",
          "zone",
          "datacenter",
          "env",
          "environment",
          "container",
          "namespace",
          "pod",
          "service",
          "node");

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    ExprTrees.walk(rule.expression(), Aggregate.class)
        .filter(aggregate -> !aggregate.grouping().isWithout())
        .forEach(aggregate -> inspect(aggregate, findings));
  }

  private static void inspect(Aggregate aggregate, FindingCollector findings) {
    VectorSelector selector = ExprTrees.selected(aggregate.operand());
    if (selector == null || !SCRAPE_METRICS.contains(selector.metric())) {
      return;
    }
    List<String> unknown =
        aggregate.grouping().labels().stream()
            .filter(
                name ->
                    !COMMON_TARGET_LABELS.contains(name)
                        && !findings.context().isTargetLabel(name)
                        && !findings.context().isInUse(name))
            .toList();
    if (!unknown.isEmpty()) {
      findings.note(
          LintKind.NO_SUCH_LABEL,
          aggregate,
          "%s has no label %s unless the scrape config adds it, so all series form one group"
              .formatted(selector.metric(), String.join(", ", unknown)),
          "group by a target label, or use a metric that the process itself exports");
    }
  }
}
