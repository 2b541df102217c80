package dev.skew.map.coverage;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The metrics that a team is known to export, because its rules read them or its profile declares
 * them.
 */
final class TeamMetrics {
  private final Set<String> readByRules = new TreeSet<>();
  private final MetricSettings declared;
  private final List<Binding> bindings;

  TeamMetrics(Adoption adoption, Model model) {
    readByRules.add("up"); // every Prometheus has it
    adoption.alerts().forEach(alert -> readByRules.addAll(alert.metrics()));
    this.declared = adoption.profile().metrics();
    readByRules.removeIf(declared::isLeftOut);
    this.bindings =
        declared.allBindings(model).stream()
            .filter(binding -> !declared.isLeftOut(binding.name()))
            .sorted(Comparator.comparing(binding -> !exports(binding)))
            .toList();
  }

  /** All simulated bindings, first those that the team exports. */
  List<Binding> bindings() {
    return bindings;
  }

  /** The metric of a binding, unless the team exports it. */
  Optional<String> missingFor(Binding binding) {
    return exports(binding) ? Optional.empty() : Optional.of(binding.name());
  }

  /** The first metric of a rule, unless the team reads any metric of the same exporter. */
  Optional<String> missingFor(Rule rule) {
    String metric = ExpressionTraits.metrics(rule.expression()).iterator().next();
    boolean hasExporter =
        readByRules.stream().map(TeamMetrics::prefix).anyMatch(prefix(metric)::equals);
    return hasExporter ? Optional.empty() : Optional.of(metric);
  }

  private boolean exports(Binding binding) {
    return binding.sampleNames().stream()
        .anyMatch(name -> readByRules.contains(name) || declared.entryOf(name).isPresent());
  }

  static String prefix(String metric) {
    return metric.split("_", 2)[0];
  }
}
