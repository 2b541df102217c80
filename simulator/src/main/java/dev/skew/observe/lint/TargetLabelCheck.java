package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr.Aggregate;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.PromqlEngine;
import java.util.List;
import java.util.Set;

/**
 * What a scrape says of itself has the labels of its target: job, instance, and what the operator
 * adds to all metrics of it.
 */
final class TargetLabelCheck implements RuleLint.Check {

  private static final Set<String> OF_SCRAPES =
      Set.of("up", "scrape_duration_seconds", "scrape_samples_scraped");

  private static final Set<String> OF_TARGETS =
      Set.of(
          "job",
          "instance",
          "cluster",
          "region",
          "zone",
          "datacenter",
          "environment",
          "namespace",
          "pod",
          "service",
          "node");

  @Override
  public void look(Rule rule, RuleGroup group, Findings findings) {
    Trees.all(rule.expression())
        .filter(Aggregate.class::isInstance)
        .map(Aggregate.class::cast)
        .filter(aggregate -> !aggregate.grouping().isWithout())
        .forEach(aggregate -> look(aggregate, findings));
  }

  private static void look(Aggregate aggregate, Findings findings) {
    VectorSelector selector = Trees.selected(aggregate.operand());
    if (selector == null || !OF_SCRAPES.contains(selector.metric())) {
      return;
    }
    List<String> unknown =
        aggregate.grouping().labels().stream()
            .filter(name -> !OF_TARGETS.contains(name) && !findings.context().isTargetLabel(name))
            .toList();
    if (!unknown.isEmpty()) {
      findings.add(
          "no-such-label",
          aggregate,
          "%s has no label %s unless the scrape config adds it, so all series form one group"
              .formatted(selector.metric(), String.join(", ", unknown)),
          "%s by (job) (%s), or a metric that the process itself exports"
              .formatted(aggregate.operator().symbol(), PromqlEngine.format(aggregate.operand())));
    }
  }
}
