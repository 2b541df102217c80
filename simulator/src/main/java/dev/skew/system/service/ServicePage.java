package dev.skew.system.service;

import static dev.skew.observe.exporter.InHouseExporter.DURATION;
import static dev.skew.observe.exporter.InHouseExporter.RECEIVED;
import static dev.skew.observe.exporter.InHouseExporter.REQUESTS;
import static dev.skew.observe.exporter.InHouseExporter.SENT;
import static dev.skew.observe.exporter.InHouseExporter.TIMEOUT;
import static dev.skew.observe.exporter.InHouseExporter.TIMEOUTS;

import dev.skew.observe.exporter.LabelsOnce;
import dev.skew.observe.exporter.Page;
import dev.skew.observe.telemetry.Labels;
import dev.skew.world.service.CallCounters;
import dev.skew.world.service.Dependency;
import dev.skew.world.service.EdgeName;
import dev.skew.world.service.ServiceNode;

/** The in-house metrics of a service instance. */
final class ServicePage {

  private static final double NANOS = 1e9;

  private final LabelsOnce<String> first =
      new LabelsOnce<>(service -> Labels.of("layer", service, "retry", "false"));
  private final LabelsOnce<String> again =
      new LabelsOnce<>(service -> Labels.of("layer", service, "retry", "true"));
  private final LabelsOnce<EdgeName> paths =
      new LabelsOnce<>(path -> Labels.of("service", path.from(), "destination", path.to()));

  void collect(Page page, ServiceNode node) {
    page.count(REQUESTS, first.of(node.service()), node.counters().firstAttempts());
    page.count(REQUESTS, again.of(node.service()), node.counters().retries());
    for (Dependency dependency : node.dependencies()) {
      CallCounters counters = dependency.counters();
      Labels path = paths.of(dependency.settings().name());
      page.histogram(DURATION, path, counters.durations());
      page.value(TIMEOUT, path, dependency.settings().timeoutNanos() / NANOS);
      page.count(SENT, path, counters.get(CallCounters.Counter.ATTEMPTS));
      page.count(RECEIVED, path, counters.get(CallCounters.Counter.REPLIES));
      page.count(TIMEOUTS, path, counters.get(CallCounters.Counter.TIMED_OUT));
    }
  }
}
