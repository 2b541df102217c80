package dev.skew.observe.lint;

import dev.skew.observe.telemetry.Labels;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Information about a system's metrics, for linting rules and adapting built-in queries. */
public interface MetricFacts extends Plugin {

  /** The metrics whose only values are 0 and 1. */
  default List<String> flagMetrics() {
    return List.of();
  }

  /** The gauges whose names end in {@code _total}. */
  default List<String> misnamedGauges() {
    return List.of();
  }

  /** The metrics that have series only while there is a problem. */
  default List<String> problemMetrics() {
    return List.of();
  }

  /** The exporter's labels that built-in queries group by, and a target label may displace. */
  default List<String> groupingLabels() {
    return List.of();
  }

  /**
   * Why a selector may match nothing, such as what a scenario needs for it.
   *
   * @param wanted the metric name and, if that is known, the labels that none of its series has
   */
  default Optional<String> explainAbsence(Labels wanted) {
    return Optional.empty();
  }

  /** The name of a metric in the latest version of its exporter, which may have renamed it. */
  default String latestName(String metric) {
    return metric;
  }

  /** Whether two names mean the same metric in different versions of an exporter. */
  static boolean areSameMetric(String one, String other) {
    return Plugins.of(MetricFacts.class).stream()
        .anyMatch(each -> each.latestName(one).equals(each.latestName(other)));
  }

  /** Whether any system lists the metric under a fact. */
  static boolean lists(Function<MetricFacts, List<String>> fact, String metric) {
    return Plugins.of(MetricFacts.class).stream()
        .anyMatch(each -> fact.apply(each).contains(metric));
  }
}
