package dev.skew.alerts.trial;

import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.adopt.RuleView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the alerts that behave the same in a run, although their files differ. */
final class RuleDefinitions {
  private RuleDefinitions() {}

  /**
   * Defines each alert by its names, itself and its recording rules. An alert that reads other
   * alerts, or that they read, gets no definition.
   */
  static void addAll(
      RuleView view, SelectorCoverage graph, IdentityHashMap<Rule, Object> definitions) {
    List<Rule> all = view.groups().stream().flatMap(each -> each.rules().stream()).toList();
    if (all.stream().flatMap(RuleDefinitions::templatesOf).anyMatch(AlertTemplate::asksForSeries)) {
      return;
    }
    Set<Rule> read = Collections.newSetFromMap(new IdentityHashMap<>());
    all.forEach(each -> read.addAll(graph.dependencies(each.expression())));
    for (Rule.Alerting alert : view.alerts()) {
      Set<Rule> rules = Collections.newSetFromMap(new IdentityHashMap<>());
      rules.addAll(graph.dependencies(alert.expression()));
      if (!read.contains(alert) && rules.stream().allMatch(Rule.Recording.class::isInstance)) {
        rules.add(alert);
        List<Object> parts = new ArrayList<>(List.of(view.names()));
        view.groups().stream()
            .map(group -> group.only(rules::contains))
            .filter(group -> !group.rules().isEmpty())
            .forEach(group -> parts.add(definitionOf(group)));
        definitions.put(alert, parts);
      }
    }
  }

  private static List<Object> definitionOf(RuleGroup group) {
    return List.of(
        Phases.fileKey(group),
        group.name(),
        group.intervalMillis(),
        group.queryOffsetMillis(),
        group.limit(),
        group.rules().stream().map(RuleDefinitions::definitionOf).toList());
  }

  private static List<Object> definitionOf(Rule rule) {
    return rule instanceof Rule.Alerting alert
        ? List.of(
            alert.name(),
            alert.expression(),
            alert.forMillis(),
            alert.keepFiringForMillis(),
            AlertTemplate.texts(alert.labels()),
            AlertTemplate.texts(alert.annotations()),
            templatesOf(alert).map(AlertTemplate::isConstant).toList())
        : List.of(rule.name(), rule.expression(), ((Rule.Recording) rule).labels());
  }

  private static Stream<AlertTemplate> templatesOf(Rule rule) {
    return rule instanceof Rule.Alerting alert
        ? Stream.concat(alert.labels().values().stream(), alert.annotations().values().stream())
        : Stream.empty();
  }
}
