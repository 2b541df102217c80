package dev.skew.rehearse.drill;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * All acknowledged writes that were lost in a drill.
 *
 * @param byReason their numbers, for each reason that has any
 */
public record LostWrites(Map<LossReason, Long> byReason) {

  public LostWrites {
    Map<LossReason, Long> ordered = new EnumMap<>(LossReason.class);
    ordered.putAll(byReason);
    ordered.values().removeIf(count -> count == 0);
    byReason = Collections.unmodifiableMap(ordered);
  }

  public long total() {
    return sum(reason -> true);
  }

  /** The number that decides the medal for data loss. */
  public long counted() {
    return sum(LossReason::counts);
  }

  long byActions() {
    return sum(LossReason::isHarm);
  }

  long count(LossReason reason) {
    return byReason.getOrDefault(reason, 0L);
  }

  /**
   * How many of the writes count and why, and why the others do not.
   *
   * @param amount words a number of writes
   */
  String describe(LongFunction<String> amount) {
    if (counted() == 0) {
      return "none counts against you: " + reasons(reason -> true, amount);
    }
    String counting = "counted against you: " + reasons(LossReason::counts, amount);
    return counted() == total()
        ? counting
        : counting + "; not counted: " + reasons(reason -> !reason.counts(), amount);
  }

  private String reasons(Predicate<LossReason> filter, LongFunction<String> amount) {
    return byReason.keySet().stream()
        .filter(filter)
        .map(reason -> amount.apply(count(reason)) + " " + reason.phrase())
        .collect(Collectors.joining(", "));
  }

  private long sum(Predicate<LossReason> filter) {
    return byReason.keySet().stream().filter(filter).mapToLong(this::count).sum();
  }
}
