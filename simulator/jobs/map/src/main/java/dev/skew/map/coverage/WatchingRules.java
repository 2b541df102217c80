package dev.skew.map.coverage;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.scenario.CallGraph;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The alert rules that read the series of each component, in a form that compares across
 * components.
 */
final class WatchingRules {

  /**
   * A rule without its own name and that of the component. Rules that were copied from one service
   * to another have the same shape.
   *
   * @param version the index of the version of the rules that has it
   */
  record Shape(
      int version, String expression, long forMillis, String labels, List<String> receivers) {}

  private final Components components;
  private final Routing routing;
  private final List<AdoptedAlert> alerts;
  private final Map<String, Set<Shape>> byComponent = new HashMap<>(); // never iterated
  private final Map<String, Set<Shape>> ofCallers = new HashMap<>(); // never iterated

  WatchingRules(Components components, List<List<AdoptedAlert>> versions, Routing routing) {
    this.components = components;
    this.routing = routing;
    this.alerts = versions.stream().flatMap(List::stream).toList();
    for (int version = 0; version < versions.size(); version++) {
      for (AdoptedAlert alert : versions.get(version)) {
        for (String component : components.readBy(alert)) {
          Shape shape = shapeOf(version, alert, component);
          byComponent.computeIfAbsent(component, key -> new LinkedHashSet<>()).add(shape);
        }
      }
    }
  }

  Set<Shape> of(String component) {
    return byComponent.getOrDefault(component, Set.of());
  }

  /** The rules of the direct and indirect callers, which can also page when a component fails. */
  Set<Shape> ofCallersOf(String component) {
    Set<Shape> known = ofCallers.get(component);
    if (known != null) {
      return known;
    }
    Set<Shape> shapes = new LinkedHashSet<>();
    ofCallers.put(component, shapes); // before the recursion, so that a cycle of calls ends
    for (CallGraph.Call call : components.callsTo(component)) {
      shapes.addAll(of(call.from()));
      shapes.addAll(ofCallersOf(call.from()));
    }
    return shapes;
  }

  /** Identifies the alerts of all versions that read a series of one route. */
  List<Integer> indexesOfAlertsOn(String path) {
    return IntStream.range(0, alerts.size())
        .filter(i -> seriesOf(alerts.get(i)).anyMatch(series -> series.containsValue(path)))
        .boxed()
        .toList();
  }

  private Shape shapeOf(int version, AdoptedAlert alert, String component) {
    Rule.Alerting rule = alert.rule();
    Labels labels = rule.staticLabels().with(AlertTransition.ALERT_NAME, "");
    return new Shape(
        version,
        masked(PromqlEngine.format(rule.expression()), component),
        rule.forMillis(),
        masked(labels.toString(), component),
        receivers(alert, component));
  }

  private static String masked(String text, String component) {
    return text.replaceAll("(?<![a-z0-9])" + Pattern.quote(component) + "(?![a-z0-9])", "*");
  }

  /** Where an alert goes if it keeps the labels of a component's series. */
  private List<String> receivers(AdoptedAlert alert, String component) {
    Map<String, String> labels = new TreeMap<>();
    seriesOf(alert)
        .filter(series -> belongsTo(series, component))
        .findFirst()
        .ifPresent(labels::putAll);
    labels.putAll(alert.rule().staticLabels().toMap());
    return routing.receiversOf(Labels.of(labels));
  }

  private boolean belongsTo(Map<String, String> series, String component) {
    return series.values().stream()
        .anyMatch(
            value -> value.startsWith(component) && components.namedIn(value).contains(component));
  }

  private static Stream<Map<String, String>> seriesOf(AdoptedAlert alert) {
    return alert.readings().stream()
        .flatMap(reading -> reading.series().stream())
        .map(Labels::toMap);
  }
}
