package dev.skew.system.service;

import static dev.skew.observe.exporter.InHouseExporter.DURATION;
import static dev.skew.observe.exporter.InHouseExporter.RECEIVED;
import static dev.skew.observe.exporter.InHouseExporter.REQUESTS;
import static dev.skew.observe.exporter.InHouseExporter.SENT;
import static dev.skew.observe.exporter.InHouseExporter.TIMEOUT;
import static dev.skew.observe.exporter.InHouseExporter.TIMEOUTS;
import static dev.skew.observe.exporter.InHouseExporter.USER_REQUESTS;

import dev.skew.observe.exporter.InHouseExporter;
import dev.skew.observe.exporter.InHouseExporter.Outcomes;
import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.world.service.CallCounters;
import dev.skew.world.service.Dependency;
import dev.skew.world.service.EdgeName;
import dev.skew.world.service.ServiceNode;
import java.util.HashMap;
import java.util.Map;

/** The in-house metrics of a service instance. */
final class ServiceInHouseMetrics {

  private static final double NANOS_PER_SECOND = 1e9;

  private final LabelsCache<String> firstAttemptLabels =
      new LabelsCache<>(service -> Labels.of("layer", service, "retry", "false"));
  private final LabelsCache<String> retryLabels =
      new LabelsCache<>(service -> Labels.of("layer", service, "retry", "true"));
  private final LabelsCache<EdgeName> paths =
      new LabelsCache<>(path -> Labels.of("service", path.from(), "destination", path.to()));
  private final Map<Labels, Outcomes> outcomes = new HashMap<>(); // never iterated

  private final boolean isEntry;

  ServiceInHouseMetrics(boolean isEntry) {
    this.isEntry = isEntry;
  }

  void collect(MetricWriter page, ServiceNode node) {
    if (isEntry) {
      page.count(USER_REQUESTS, node.counters().firstUserAttempts());
    }
    if (!page.sink().needsAny(InHouseExporter.METRICS)) {
      return;
    }
    page.count(REQUESTS, firstAttemptLabels.of(node.service()), node.counters().firstAttempts());
    page.count(REQUESTS, retryLabels.of(node.service()), node.counters().retries());
    for (Dependency dependency : node.dependencies()) {
      CallCounters counters = dependency.counters();
      Labels path = paths.of(dependency.settings().name());
      page.histogram(DURATION, path, counters.durations());
      page.value(TIMEOUT, path, dependency.settings().timeoutNanos() / NANOS_PER_SECOND);
      page.count(SENT, path, counters.get(CallCounters.Counter.ATTEMPTS));
      page.count(RECEIVED, path, counters.get(CallCounters.Counter.REPLIES));
      page.count(TIMEOUTS, path, counters.get(CallCounters.Counter.TIMED_OUT));
      outcomes
          .computeIfAbsent(path, Outcomes::new)
          .write(
              page,
              counters.get(CallCounters.Counter.SUCCEEDED),
              counters.get(CallCounters.Counter.TIMED_OUT),
              counters.failures() - counters.get(CallCounters.Counter.TIMED_OUT));
    }
  }
}
