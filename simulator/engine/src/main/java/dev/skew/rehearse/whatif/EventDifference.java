package dev.skew.rehearse.whatif;

import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * An event that occurred in only one branch, or at different times.
 *
 * @param description a human-readable description
 * @param baseNanos when it occurred in the baseline, if at all
 * @param forkedNanos when it occurred in the fork, if at all
 */
public record EventDifference(
    String description, OptionalLong baseNanos, OptionalLong forkedNanos) {

  /** Smaller differences are ignored, since message timing varies after a fork. */
  private static final long TOLERANCE_NANOS = SimTime.SECOND;

  /** An event with its time. */
  record TimedEvent(long atNanos, String description) {}

  /** The differences in time order; the nth occurrences of an event are compared. */
  static List<EventDifference> between(List<TimedEvent> base, List<TimedEvent> forked) {
    Map<String, List<Long>> times = timesByEvent(base);
    Map<String, List<Long>> others = timesByEvent(forked);
    others.keySet().forEach(description -> times.putIfAbsent(description, List.of()));
    List<EventDifference> differences = new ArrayList<>();
    times.forEach(
        (description, ours) -> {
          List<Long> theirs = others.getOrDefault(description, List.of());
          for (int i = 0; i < Math.max(ours.size(), theirs.size()); i++) {
            differences.add(new EventDifference(description, at(ours, i), at(theirs, i)));
          }
        });
    differences.removeIf(EventDifference::isNegligible);
    differences.sort(Comparator.comparingLong(EventDifference::firstNanos));
    return differences;
  }

  private static Map<String, List<Long>> timesByEvent(List<TimedEvent> events) {
    Map<String, List<Long>> times = new LinkedHashMap<>();
    for (TimedEvent each : events) {
      times
          .computeIfAbsent(each.description(), description -> new ArrayList<>())
          .add(each.atNanos());
    }
    return times;
  }

  private static OptionalLong at(List<Long> times, int index) {
    return index < times.size() ? OptionalLong.of(times.get(index)) : OptionalLong.empty();
  }

  private boolean isNegligible() {
    return baseNanos.isPresent()
        && forkedNanos.isPresent()
        && Math.abs(baseNanos.getAsLong() - forkedNanos.getAsLong()) <= TOLERANCE_NANOS;
  }

  private long firstNanos() {
    return Math.min(baseNanos.orElse(Long.MAX_VALUE), forkedNanos.orElse(Long.MAX_VALUE));
  }
}
