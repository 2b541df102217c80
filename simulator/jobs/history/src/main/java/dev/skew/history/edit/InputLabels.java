package dev.skew.history.edit;

import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RuleResult;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the labels that a rule aggregates away, such as the handlers whose errors it adds up. */
final class InputLabels {

  /** A label with more values names instances, not kinds. Each value also costs a query. */
  private static final int MAX_VALUES = 8;

  private static final int MAX_EXCLUSIONS = 16;

  private InputLabels() {}

  /** A negative matcher for each value of such labels in the rule's first selector. */
  static List<LabelMatcher> exclusionsOf(RuleResult result, History history) {
    if (result.firings().isEmpty()) {
      return List.of();
    }
    Labels kept = result.firings().get(0).labels();
    SortedMap<String, SortedSet<String>> values = new TreeMap<>();
    ExpressionTraits.selectors(result.rule().expression())
        .limit(1)
        .flatMap(each -> history.select(each).stream())
        .forEach(
            each ->
                each.labels()
                    .withoutName()
                    .forEach(
                        (name, value) ->
                            values.computeIfAbsent(name, key -> new TreeSet<>()).add(value)));
    values.keySet().removeIf(name -> kept.has(name) || name.equals("le"));
    return values.entrySet().stream()
        .filter(each -> each.getValue().size() > 1 && each.getValue().size() <= MAX_VALUES)
        .flatMap(
            label ->
                label.getValue().stream()
                    .map(
                        value ->
                            LabelMatcher.of(LabelMatcher.Kind.NOT_EQUAL, label.getKey(), value)))
        .limit(MAX_EXCLUSIONS)
        .toList();
  }
}
