package dev.skew.world.node;

import java.time.Duration;

/**
 * How a service unit restarts a process that failed.
 *
 * @param delay before the first restart; it doubles with each consecutive failure
 * @param limit consecutive restarts after which the unit stays failed; 0 for no limit
 */
public record RestartPolicy(boolean onFailure, Duration delay, Duration maxDelay, int limit) {

  public static final RestartPolicy DEFAULT =
      new RestartPolicy(/* onFailure= */ true, Duration.ofSeconds(10), Duration.ofMinutes(1), 0);
  public static final RestartPolicy NEVER =
      new RestartPolicy(/* onFailure= */ false, DEFAULT.delay(), DEFAULT.maxDelay(), 0);

  long delayNanos(int earlierFailures) {
    long nanos = delay.toNanos();
    for (int i = 0; i < earlierFailures && nanos < maxDelay.toNanos(); i++) {
      nanos *= 2;
    }
    return Math.min(nanos, maxDelay.toNanos());
  }
}
