package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Infers the external labels that Thanos Ruler adds to what it records, such as {@code
 * monitor="global"}. Rule files do not state them.
 */
final class RulerLabels {
  private static final String THANOS_KEY = "partial_response_strategy";

  private RulerLabels() {}

  /**
   * The labels that are selected with one value on several metrics that Thanos records, and that no
   * rule sets, keeps in an aggregation or requires of a scraped series.
   */
  static Labels of(List<RuleGroup> groups) {
    List<Rule> rules = groups.stream().flatMap(group -> group.rules().stream()).toList();
    Set<String> recorded = new TreeSet<>();
    rules.stream().filter(RulerLabels::isOfThanos).forEach(rule -> recorded.add(rule.name()));
    if (recorded.isEmpty()) {
      return Labels.EMPTY;
    }
    Set<String> explained = new TreeSet<>();
    Map<LabelMatcher, Set<String>> selected = new LinkedHashMap<>();
    for (Rule rule : rules) {
      if (rule instanceof Rule.Recording) {
        explained.addAll(rule.staticLabels().names());
      }
      for (Expr each : ExprTrees.walk(rule.expression()).toList()) {
        if (each instanceof Expr.Aggregate aggregate && rule instanceof Rule.Recording) {
          explained.addAll(
              aggregate.grouping().isWithout() ? List.of() : aggregate.grouping().labels());
        } else if (each instanceof VectorSelector selector
            && recorded.contains(selector.metric())) {
          selector.matchers().stream()
              .filter(matcher -> matcher.kind() == LabelMatcher.Kind.EQUAL)
              .forEach(
                  m -> selected.computeIfAbsent(m, key -> new TreeSet<>()).add(selector.metric()));
        }
      }
    }
    Map<String, String> labels = new TreeMap<>();
    selected.forEach(
        (matcher, metrics) -> {
          if (metrics.size() > 1 && !explained.contains(matcher.name())) {
            labels.merge(matcher.name(), matcher.value(), (one, other) -> "");
          }
        });
    return Labels.of(labels);
  }

  /** The same groups, in which the recording rules of Thanos have these labels. */
  static List<RuleGroup> addedTo(List<RuleGroup> groups, Labels labels) {
    if (labels.isEmpty()) {
      return groups;
    }
    return groups.stream()
        .map(
            group -> group.with(group.rules().stream().map(rule -> labeled(rule, labels)).toList()))
        .toList();
  }

  private static Rule labeled(Rule rule, Labels labels) {
    if (!isOfThanos(rule)) {
      return rule;
    }
    Map<String, String> all = labels.toMap();
    all.putAll(((Rule.Recording) rule).labels().toMap());
    return new Rule.Recording(rule.name(), rule.expression(), Labels.of(all), rule.source());
  }

  private static boolean isOfThanos(Rule rule) {
    YamlValue name = rule.source().get("record");
    return rule instanceof Rule.Recording
        && name != null
        && name.parent().parent().parent().peekEntries().containsKey(THANOS_KEY);
  }
}
