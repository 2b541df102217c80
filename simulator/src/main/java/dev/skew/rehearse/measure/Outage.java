package dev.skew.rehearse.measure;

import dev.skew.rehearse.simulation.Alarm;
import dev.skew.rehearse.simulation.Cluster;
import java.util.List;
import java.util.function.Supplier;

/**
 * A time in which users were served badly or not at all: what the measure {@code longest-outage}
 * looks for.
 *
 * @param fromNanos the beginning of its first failed or degraded second
 * @param toNanos the end of its last one
 */
public record Outage(long fromNanos, long toNanos) {

  public long nanos() {
    return toNanos - fromNanos;
  }

  /** How long it lasted before somebody was paged; all of it where nobody was. */
  public long unpagedNanos(List<Alarm> alarms) {
    long heardNanos =
        alarms.stream()
            .filter(each -> each.toNanos() > fromNanos)
            .mapToLong(Alarm::fromNanos)
            .min()
            .orElse(toNanos);
    return Math.max(0, Math.min(heardNanos, toNanos) - fromNanos);
  }

  /**
   * Begins to watch; to be called by a {@link RunListener} that is asked for its onlookers.
   *
   * @return tells all outages so far, in the order of time
   */
  public static Supplier<List<Outage>> watch(Cluster cluster) {
    DegradationMeter meter =
        new DegradationMeter(DegradationMeter.byRole(cluster), DegradationMeter::failedSeconds);
    cluster.observeCompletions(meter::onCompleted);
    return meter::outages;
  }
}
