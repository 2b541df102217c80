package dev.skew.world.check;

import dev.skew.world.workload.Invocation;

/**
 * A read that began after a write had been acknowledged, and returned only older values.
 *
 * @param firstMissed the earliest such write
 * @param lastMissed the latest such write
 * @param uncertaintyNanos how much greater its true age may be, because history was dropped
 */
public record StaleRead(
    Invocation read,
    AcknowledgedWrite firstMissed,
    AcknowledgedWrite lastMissed,
    long uncertaintyNanos) {

  /** How long its result had been out of date when it began. */
  public long ageNanos() {
    return read.invokedNanos() - firstMissed.acknowledgedNanos();
  }
}
