package dev.skew.observe.exporter;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.workload.UpdateCounters;
import dev.skew.world.workload.UpdateGuards;
import java.util.List;
import java.util.function.Supplier;

/** Exports what an application knows of its updates and locks, which excludes their loss. */
public final class UpdateExporter implements Exporter {

  private static final Metric UPDATES =
      Metric.counter(
          "client_updates_total", "Total number of updates that ended: ok, failed or unknown.");
  private static final Metric REJECTED =
      Metric.counter(
          "client_update_rejections_total",
          "Total number of times that the store turned an update away: conflict or fenced.");
  private static final Metric LOCK_WAIT =
      Metric.histogram("client_lock_wait_seconds", "Time until a lock was acquired.");
  private static final Metric LOCK_TIMEOUTS =
      Metric.counter(
          "client_lock_timeouts_total", "Total number of waits for a lock that timed out.");
  private static final Metric LEASES_EXPIRED =
      Metric.counter(
          "client_lock_leases_expired_total", "Total number of leases that were found to be gone.");
  private static final Metric SAFEGUARD =
      Metric.gauge(
          "client_update_safeguard_enabled",
          "1 if updates use the safeguard: conditional-writes or fencing.");

  public static final List<Metric> METRICS =
      List.of(UPDATES, REJECTED, LOCK_WAIT, LOCK_TIMEOUTS, LEASES_EXPIRED, SAFEGUARD);

  private final UpdateCounters counters;
  private final Supplier<UpdateGuards> guards;
  private final Labels labels;

  /**
   * @param guards the current safeguards, which an operator can change
   * @param service the client's name
   */
  public UpdateExporter(UpdateCounters counters, Supplier<UpdateGuards> guards, String service) {
    this.counters = counters;
    this.guards = guards;
    this.labels = Labels.of("service", service);
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter writer = new MetricWriter(sink);
    for (UpdateCounters.Result result : UpdateCounters.Result.values()) {
      writer.count(UPDATES, labels.with("result", result.label()), counters.updates(result));
    }
    for (UpdateCounters.Rejection reason : UpdateCounters.Rejection.values()) {
      writer.count(
          REJECTED, labels.with("reason", reason.label()), counters.rejectedWrites(reason));
    }
    writer.histogram(LOCK_WAIT, labels, counters.lockWaits());
    writer.count(LOCK_TIMEOUTS, labels, counters.lockTimeouts());
    writer.count(LEASES_EXPIRED, labels, counters.expiredLeases());
    UpdateGuards current = guards.get();
    writer.flag(SAFEGUARD, labels.with("safeguard", "conditional-writes"), current.isConditional());
    writer.flag(SAFEGUARD, labels.with("safeguard", "fencing"), current.isFenced());
  }
}
