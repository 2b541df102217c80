package dev.skew.history.load;

import dev.skew.observe.time.ClosedRange;

/**
 * Chooses how much time each request of one query covers. It shrinks when the server refuses a
 * request, and grows while responses are small. Sizes count units: milliseconds of raw samples, or
 * steps of a range query.
 */
final class RequestSize {

  private static final long SECOND_MILLIS = 1_000;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final long MAX_RAW_MILLIS = 48 * HOUR_MILLIS;
  private static final long FIRST_STEPS = 1_000;

  /** Prometheus allows 11,000 points per series. */
  private static final long MAX_STEPS = 10_000;

  private static final long TARGET_SAMPLES = 250_000;
  private static final int GROWTH_FACTOR = 4;

  /** Successful requests after which a size that once failed is tried again. */
  private static final int SUCCESSES_BEFORE_GROWTH = 20;

  private final long unitMillis;
  private final long min;
  private final long first;
  private final long max;

  /**
   * The size of the next request, which is at least 1. It is below {@code min} only for the last
   * part of a range.
   */
  private long units;

  private int successesNeeded;

  private RequestSize(long unitMillis, long min, long first, long max) {
    this.unitMillis = unitMillis;
    this.min = min;
    this.first = first;
    this.max = max;
    this.units = first;
  }

  static RequestSize forRawSamples() {
    return new RequestSize(1, SECOND_MILLIS, HOUR_MILLIS, MAX_RAW_MILLIS);
  }

  static RequestSize forSteps(long stepMillis) {
    return new RequestSize(stepMillis, 1, FIRST_STEPS, MAX_STEPS);
  }

  /** The closed range of the next request, which ends at {@code lastMillis} or earlier. */
  ClosedRange nextPart(long fromMillis, long lastMillis) {
    long remainingUnits = (lastMillis - fromMillis) / unitMillis + 1;
    units = Math.min(units, remainingUnits);
    return new ClosedRange(fromMillis, fromMillis + (units - 1) * unitMillis);
  }

  long startAfter(ClosedRange part) {
    return part.lastMillis() + unitMillis;
  }

  boolean canShrink() {
    return units > min;
  }

  void halve() {
    units = Math.max(min, units / 2);
    successesNeeded = SUCCESSES_BEFORE_GROWTH;
  }

  /** Returns to the first size, because the next requests select fewer series. */
  void restart() {
    units = first;
    successesNeeded = SUCCESSES_BEFORE_GROWTH;
  }

  /** Moves toward the size whose response has the target number of samples. */
  void onSuccess(long samples) {
    long ceiling = successesNeeded > 0 ? units : Math.min(max, units * GROWTH_FACTOR);
    successesNeeded = Math.max(0, successesNeeded - 1);
    long onTarget = units * TARGET_SAMPLES / Math.max(1, samples);
    units = Math.max(min, Math.min(ceiling, onTarget));
  }
}
