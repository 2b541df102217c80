package dev.skew.alerts;

import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.Optional;

/** The wall time after which a coverage map starts no more work. It affects no run. */
record TimeBudget(long startNanos, Optional<Duration> length) {

  /** Throws an {@link IllegalArgumentException} unless the text is a positive duration. */
  static Duration parse(String text) {
    String problem = "'%s' is not a positive duration, such as 90s or 2m".formatted(text);
    long nanos;
    try {
      nanos = Quantities.duration(text).toNanos();
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new IllegalArgumentException(problem, e);
    }
    if (nanos == 0) {
      throw new IllegalArgumentException(problem);
    }
    return Duration.ofNanos(nanos);
  }

  static TimeBudget startingNow(Optional<Duration> length) {
    return new TimeBudget(System.nanoTime(), length);
  }

  boolean isSpent() {
    return length.isPresent()
        && Duration.ofNanos(System.nanoTime() - startNanos).compareTo(length.get()) >= 0;
  }
}
