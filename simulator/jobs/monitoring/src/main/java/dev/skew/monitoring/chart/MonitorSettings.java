package dev.skew.monitoring.chart;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import java.util.List;
import java.util.Optional;

/** The values by which charts conventionally configure a ServiceMonitor or a PodMonitor. */
record MonitorSettings(ConfigFile values) {
  private static final List<String> ENDPOINT_KEYS =
      List.of(
          "interval", "scrapeTimeout", "scheme", "honorLabels", "relabelings", "metricRelabelings");
  private static final List<String> SPEC_KEYS =
      List.of("jobLabel", "targetLabels", "podTargetLabels", "attachMetadata", "sampleLimit");

  static MonitorSettings at(ConfigFile values, String... keys) {
    return new MonitorSettings(values.section(keys));
  }

  Mapping endpoint() {
    return Values.pick(values, ENDPOINT_KEYS);
  }

  Mapping endpoint(String port) {
    return endpoint().with("port", port);
  }

  Mapping spec(String kind, Mapping selectedLabels, List<Mapping> endpoints) {
    return Values.pick(values, SPEC_KEYS)
        .with("selector", ConfigTree.emptyMap(values.origin()).with("matchLabels", selectedLabels))
        .with(kind.equals("PodMonitor") ? "podMetricsEndpoints" : "endpoints", endpoints);
  }

  /** A selector for the namespace of the targets, or for all if that is not known. */
  Mapping namespaces(Optional<String> namespace) {
    Mapping selector = ConfigTree.emptyMap(values.origin());
    return namespace
        .map(each -> selector.withTexts("matchNames", List.of(each)))
        .orElseGet(() -> selector.with("any", /* isTrue= */ true));
  }
}
