package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.Downtime;
import dev.skew.rehearse.simulation.RunDates;
import dev.skew.world.fault.nemesis.Injection;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Records when the faults of a run stop Prometheus or Alertmanager. */
final class DowntimeTracker {

  private static final List<MonitoringStop> STOPS =
      Stream.of(Downtime.Server.values()).map(MonitoringStop::new).toList();

  private final RunDates dates;
  private Downtime downtime = Downtime.NONE;

  DowntimeTracker(RunDates dates) {
    this.dates = dates;
  }

  /** A server starts at the first update after the end of its fault. */
  void update(List<Injection> active, long nowNanos) {
    long nowMillis = dates.millisAt(nowNanos);
    for (MonitoringStop stop : STOPS) {
      OptionalLong since = stop.sinceNanos(active);
      boolean wasDown = downtime.isDown(stop.server(), nowMillis);
      if (since.isPresent() && !wasDown) {
        downtime = downtime.stopped(stop.server(), dates.millisAt(since.getAsLong()));
      } else if (since.isEmpty() && wasDown) {
        downtime = downtime.started(stop.server(), nowMillis);
      }
    }
  }

  boolean isPrometheusDown(long atNanos) {
    return downtime.isDown(Downtime.Server.PROMETHEUS, dates.millisAt(atNanos));
  }

  Downtime soFar() {
    return downtime;
  }
}
