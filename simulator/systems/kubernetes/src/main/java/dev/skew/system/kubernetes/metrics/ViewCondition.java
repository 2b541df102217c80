package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.monitor.KubeNode.Status;
import java.util.List;
import java.util.Locale;

/** The three series of a condition, one of which is 1. */
final class ViewCondition {

  private static final List<Status> STATUSES = List.of(Status.values());

  private final List<Labels> labels;

  /** Puts the status in a label of this name. */
  ViewCondition(Labels base, String name) {
    labels =
        STATUSES.stream()
            .map(status -> base.with(name, status.label().toLowerCase(Locale.ROOT)))
            .toList();
  }

  void collect(MetricWriter page, Metric metric, boolean holds) {
    collect(page, metric, holds ? Status.TRUE : Status.FALSE);
  }

  void collect(MetricWriter page, Metric metric, Status status) {
    for (int i = 0; i < labels.size(); i++) {
      page.flag(metric, labels.get(i), STATUSES.get(i) == status);
    }
  }
}
