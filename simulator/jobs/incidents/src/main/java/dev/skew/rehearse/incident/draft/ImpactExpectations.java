package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Writes the record as expectations, so that a run which does not reproduce it fails. */
final class ImpactExpectations {

  private static final long RECOVERY_NANOS = Duration.ofMinutes(2).toNanos();

  /**
   * In the user's scenario, the affected service is taken to get at least this share of traffic.
   */
  private static final double MIN_TRAFFIC = 0.05;

  private ImpactExpectations() {}

  static List<YamlFlow> of(DraftPlan plan) {
    ImpactReplay replay = plan.impact();
    if (replay.kind() == ReplayKind.NONE) {
      return List.of(
          new YamlFlow()
              .put("event", "fault-injected")
              .put("comment", "a replay without a fault does not reproduce the incident"));
    }
    RecordedImpact record = replay.recorded(plan.window()::virtualNanos).orElse(null);
    if (record == null || record.service().isEmpty()) {
      return List.of();
    }
    // In a drafted application, all requests reach the affected service.
    boolean isOnlyService =
        plan.inputs().team() == null
            && (plan.inputs().metrics() == null || replay.system().isPresent());
    long runNanos = plan.window().duration().toNanos();
    long from = Math.max(0, record.startNanos());
    long to = Math.min(record.endNanos().orElse(runNanos), runNanos);
    List<YamlFlow> all = new ArrayList<>();
    NavigableMap<Long, Double> phases = new TreeMap<>(record.phases());
    if (phases.isEmpty()) {
      record.failedShare().ifPresent(share -> phases.put(from, share));
    }
    for (var phase : phases.headMap(to).entrySet()) {
      long end = Math.min(to, Objects.requireNonNullElse(phases.higherKey(phase.getKey()), to));
      if (phase.getValue() > 0) {
        all.addAll(failing(phase.getValue(), isOnlyService, phase.getKey(), end));
      }
    }
    record.latency().ifPresent(latency -> all.add(slow(latency, isOnlyService, from, to)));
    if (isOnlyService && to + RECOVERY_NANOS < runNanos) {
      all.add(
          success("at-least", 0.99, to + RECOVERY_NANOS, runNanos)
              .put("comment", "the record says that the impact had ended"));
    }
    return from < to ? all : List.of();
  }

  /** The bounds allow for sampling, and for the time that a fault needs to take effect. */
  private static List<YamlFlow> failing(double share, boolean isOnlyService, long from, long to) {
    String comment =
        "the record says that %s of the requests failed".formatted(Quantities.share(share));
    double ofOnlyService = share < 0.05 ? 0.25 : 0.7;
    double least = share * (isOnlyService ? ofOnlyService : MIN_TRAFFIC);
    double most = share * 1.3 + 0.02;
    YamlFlow upper = success("at-most", 1 - least, from, to).put("comment", comment);
    return most < 1
        ? List.of(upper, success("at-least", 1 - most, from, to).put("comment", comment))
        : List.of(upper);
  }

  private static YamlFlow slow(Duration latency, boolean isOnlyService, long from, long to) {
    String measure = isOnlyService ? "request-p50" : "request-p99";
    return expectation(measure, "at-least", Quantities.duration(latency.dividedBy(2)), from, to)
        .put("comment", "the record says that requests took " + Quantities.duration(latency));
  }

  private static YamlFlow success(String comparator, double share, long from, long to) {
    String value = Quantities.share(Math.round(share * 1e5) / 1e5);
    return expectation("request-success", comparator, value, from, to);
  }

  private static YamlFlow expectation(
      String measure, String comparator, String value, long from, long to) {
    return new YamlFlow()
        .put("measure", measure)
        .put("comparator", comparator)
        .put("value", value)
        .put("start", Quantities.duration(Duration.ofNanos(from)))
        .put("end", Quantities.duration(Duration.ofNanos(to)));
  }
}
