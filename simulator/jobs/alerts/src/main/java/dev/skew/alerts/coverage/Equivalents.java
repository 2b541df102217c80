package dev.skew.alerts.coverage;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.tune.ApplicableFault;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Chooses one representative among the same faults of equivalent components. Components are
 * equivalent if they are built and called alike, users and their callers depend on them about as
 * much, and the same rules, apart from their names, watch them and their callers.
 */
public final class Equivalents {
  private final Components components;
  private final Map<String, Set<String>> rules = new HashMap<>(); // never iterated
  private final Map<String, Set<String>> upstream = new HashMap<>(); // never iterated
  private final Map<String, Set<String>> faultsOf = new HashMap<>(); // never iterated
  private final Map<String, List<Object>> traits = new HashMap<>(); // never iterated
  private final List<AdoptedAlert> alerts;
  private final List<ApplicableFault> faults;

  /** Takes the testable alerts of each version of the rules. */
  public Equivalents(
      Components components,
      List<List<AdoptedAlert>> versions,
      Routing routing,
      List<ApplicableFault> faults) {
    this.components = components;
    this.alerts = versions.stream().flatMap(List::stream).toList();
    this.faults = faults;
    for (int version = 0; version < versions.size(); version++) {
      for (AdoptedAlert alert : versions.get(version)) {
        for (String name : components.readBy(alert)) {
          rules
              .computeIfAbsent(name, key -> new TreeSet<>())
              .add(version + shape(alert, name) + receivers(alert, name, routing));
        }
      }
    }
    faults.stream()
        .filter(each -> each.target().part().isEmpty())
        .forEach(
            each ->
                faultsOf
                    .computeIfAbsent(each.component(), key -> new TreeSet<>())
                    .add(each.entry().fault().name()));
  }

  /** The rule with the name of a component masked. */
  private static String shape(AdoptedAlert alert, String component) {
    Rule.Alerting rule = alert.rule();
    Labels labels = SelectorCoverage.staticLabels(rule).with(AlertTransition.ALERT_NAME, "");
    return (PromqlEngine.format(rule.expression()) + rule.forMillis() + labels)
        .replaceAll("(?<![a-z0-9])" + Pattern.quote(component) + "(?![a-z0-9])", "*");
  }

  /** Where an alert goes if it keeps the labels of a component's series. */
  private List<String> receivers(AdoptedAlert alert, String component, Routing routing) {
    Map<String, String> labels = new TreeMap<>();
    alert.readings().stream()
        .flatMap(each -> each.series().stream())
        .map(Labels::toMap)
        .filter(
            series ->
                series.values().stream()
                    .anyMatch(
                        value ->
                            value.startsWith(component)
                                && components.namedIn(value).contains(component)))
        .findFirst()
        .ifPresent(labels::putAll);
    labels.putAll(SelectorCoverage.staticLabels(alert.rule()).toMap());
    return routing.receiversOf(Labels.of(labels));
  }

  /** By the name of each fault, the fault that runs in its place, which can be itself. */
  public Map<String, ApplicableFault> representatives() {
    Map<List<Object>, ApplicableFault> chosen = new HashMap<>(); // never iterated
    Map<String, List<Object>> keys = new LinkedHashMap<>();
    for (ApplicableFault each : faults) {
      List<Object> key =
          List.of(each.entry().fault().name(), traitsOf(each.component()), partOf(each));
      keys.put(each.name(), key);
      chosen.merge(key, each, (one, next) -> weight(next) > weight(one) ? next : one);
    }
    Map<String, ApplicableFault> all = new LinkedHashMap<>();
    keys.forEach((name, key) -> all.put(name, Objects.requireNonNull(chosen.get(key))));
    return all;
  }

  private double weight(ApplicableFault fault) {
    return components.share(fault.component()) + components.share(fault.target().part());
  }

  /** A scheduled job is like no other. */
  private Object partOf(ApplicableFault fault) {
    String part = fault.target().part();
    if (components.kinds().containsKey(part)) {
      return traitsOf(part);
    }
    return components.application().endpointsOf(fault.component()).stream()
        .filter(each -> each.name().equals(part))
        .findFirst()
        .<Object>map(
            each -> List.of(each.method(), magnitude(each.share()), rulesOfPath(each.path())))
        .orElse(part);
  }

  private List<Boolean> rulesOfPath(String path) {
    return alerts.stream()
        .map(
            alert ->
                alert.readings().stream()
                    .flatMap(reading -> reading.series().stream())
                    .anyMatch(series -> series.toMap().containsValue(path)))
        .toList();
  }

  /** A component that no service calls, such as an entry or a cluster, is like no other. */
  private List<Object> traitsOf(String name) {
    return traits.computeIfAbsent(
        name,
        key ->
            components.callsTo(name).isEmpty()
                ? List.of(name)
                : List.of(
                    components.kinds().getOrDefault(name, name),
                    components.application().serverOf(name),
                    faultsOf.getOrDefault(name, Set.of()),
                    magnitude(components.useOf(name).calls()),
                    magnitude(components.share(name)),
                    components.callsTo(name).stream()
                        .map(
                            call ->
                                List.of(
                                    call.between("", "").forShare(1),
                                    magnitude(
                                        components.share(name) / components.share(call.from()))))
                        .collect(Collectors.toSet()),
                    rules.getOrDefault(name, Set.of()),
                    upstreamRules(name)));
  }

  private Set<String> upstreamRules(String name) {
    Set<String> all = new TreeSet<>();
    Set<String> known = upstream.putIfAbsent(name, all);
    if (known != null) {
      return known;
    }
    for (CallGraph.Call call : components.callsTo(name)) {
      all.addAll(rules.getOrDefault(call.from(), Set.of()));
      all.addAll(upstreamRules(call.from()));
    }
    return all;
  }

  /** Shares that differ by less than a factor of two can have the same. */
  private static long magnitude(double share) {
    return Math.round(Math.log(Math.min(1, share)) / Math.log(2));
  }
}
