package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.BOOT_TIME;
import static dev.skew.rehearse.incident.metrics.MetricNames.START_TIME;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Finds the restarts of a server's process. */
final class Restarts {
  /** The start time derives from the boot time, which jitters by a second. */
  static final double START_TIME_JITTER_SECONDS = 2.5;

  /**
   * A restart between two samples.
   *
   * @param startedMillis the start time that the new process reports; 0 if unknown
   */
  record Restart(long before, long after, long startedMillis, String evidence) {}

  private Restarts() {}

  /** Whether the data would show a restart. */
  static boolean areVisible(RecordedServer server) {
    return !startTime(server).isEmpty();
  }

  static List<Restart> of(RecordedServer server) {
    Curve start = startTime(server);
    List<Curve> counters = counters(server);
    Curve samples = start.orElse(Curve.merge(counters, Math::max));
    List<Restart> restarts = new ArrayList<>();
    for (int i = 1; i < samples.size(); i++) {
      long before = samples.time(i - 1);
      long after = samples.time(i);
      boolean isReset = counters.stream().anyMatch(each -> each.at(after, 0) < each.at(before, 0));
      if (start.isEmpty()) {
        if (isReset) {
          restarts.add(new Restart(before, after, 0, "its counters were reset"));
        }
      } else if (Math.abs(start.value(i) - start.value(i - 1)) > START_TIME_JITTER_SECONDS) {
        // A clock step moves the start time too, but resets no counter.
        long startedMillis = Math.round(1000 * start.value(i));
        boolean isNew =
            startedMillis > before - server.intervalMillis() && startedMillis <= after + 1000;
        boolean hasGap = after - before > 1.5 * server.intervalMillis();
        if (isReset
            || server.role().spec().startTime != null
            || (isNew && (hasGap || counters.isEmpty()))) {
          restarts.add(new Restart(before, after, startedMillis, "its process restarted"));
        }
      }
    }
    return restarts;
  }

  /** Whether its start time derives from the boot time, and so shows a step of the clock. */
  static boolean movesWithClock(RecordedServer server) {
    AnalysisSpec spec = server.role().spec();
    return spec.uptimeMetric.isEmpty() && spec.startTime == null;
  }

  /** The start time in epoch seconds. */
  static Curve startTime(RecordedServer server) {
    Function<RecordedServer, Curve> declared = server.role().spec().startTime;
    if (declared != null) {
      return declared.apply(server);
    }
    String uptimeMetric = server.role().spec().uptimeMetric;
    if (uptimeMetric.isEmpty()) {
      return server.target().max(server.role().isHost() ? BOOT_TIME : START_TIME);
    }
    Curve uptime = server.target().max(uptimeMetric);
    return uptime.compute(time -> time / 1000.0 - uptime.at(time, 0));
  }

  private static List<Curve> counters(RecordedServer server) {
    return server.role().spec().counters.stream()
        .flatMap(name -> server.target().series(name).values().stream())
        .filter(counter -> counter.max() > 0)
        .toList();
  }
}
