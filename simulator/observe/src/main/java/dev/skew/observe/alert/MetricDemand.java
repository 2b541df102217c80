package dev.skew.observe.alert;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The metric names that a set of rules and queries can read. */
public final class MetricDemand implements Predicate<String> {

  /** The name matchers of each selector. A selector without any reads every metric. */
  private final List<List<LabelMatcher>> selectors = new ArrayList<>();

  public MetricDemand(List<RuleGroup> groups, List<Expr> queries) {
    queries.forEach(this::add);
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        add(rule.expression());
        if (RuleDependencies.hasTemplateQueries(rule)) {
          selectors.add(List.of());
        }
      }
    }
  }

  @Override
  public boolean test(String name) {
    return selectors.stream().anyMatch(all -> all.stream().allMatch(each -> each.matches(name)));
  }

  private void add(Expr expression) {
    if (expression instanceof VectorSelector selector) {
      selectors.add(
          selector.allMatchers().stream().filter(each -> each.name().equals(Labels.NAME)).toList());
    }
    expression.children().forEach(this::add);
  }
}
