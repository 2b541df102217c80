package dev.skew.rehearse.incident.metrics;

import dev.skew.world.plugin.Plugins;
import java.util.Comparator;
import java.util.List;

/**
 * A kind of node that metrics can reveal.
 *
 * @param name the role in a scenario
 */
record ServerRole(String name, AnalysisSpec spec) {
  /** The roles, in the order of their plugins, in which their detectors run. */
  static final List<ServerRole> SYSTEMS =
      Plugins.of(DetectionSupport.class).stream()
          .flatMap(
              system ->
                  system.analysisSpec().stream().map(spec -> new ServerRole(system.name(), spec)))
          .toList();

  /** The roles, in the order in which a scenario lists them. */
  static final List<ServerRole> BY_NAME =
      SYSTEMS.stream().sorted(Comparator.comparing(ServerRole::name)).toList();

  /** A machine with only node_exporter, represented by an idle node of a system. */
  static final ServerRole HOST = host();

  private static ServerRole host() {
    ServerRole standIn =
        SYSTEMS.stream().filter(each -> each.spec.standsInForHosts).findFirst().orElseThrow();
    AnalysisSpec spec = new AnalysisSpec("node_exporter", "node_", List.of());
    spec.counters.clear();
    spec.sections.putAll(standIn.spec.sections);
    return new ServerRole(standIn.name, spec.counters(MetricNames.WRITES, MetricNames.SEGMENTS));
  }

  boolean isHost() {
    return equals(HOST);
  }

  boolean exports(RecordedTarget target) {
    return target.hasPrefix(spec.prefix);
  }
}
