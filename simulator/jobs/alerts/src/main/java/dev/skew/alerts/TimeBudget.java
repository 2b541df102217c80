package dev.skew.alerts;

import java.time.Duration;
import java.util.Optional;

/** The wall time after which a coverage map starts no more work. It affects no run. */
record TimeBudget(long startNanos, Optional<Duration> length) {

  static TimeBudget startingNow(Optional<Duration> length) {
    return new TimeBudget(System.nanoTime(), length);
  }

  boolean isSpent() {
    return length.isPresent()
        && Duration.ofNanos(System.nanoTime() - startNanos).compareTo(length.get()) >= 0;
  }
}
