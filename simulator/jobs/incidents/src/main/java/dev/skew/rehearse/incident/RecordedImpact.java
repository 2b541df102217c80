package dev.skew.rehearse.incident;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The impact that a replay must reproduce, in virtual time.
 *
 * @param service the affected service; empty if the record says nothing about users, so that the
 *     times are only those of its faults
 * @param endNanos empty if the record has no end
 * @param failedShare the failed share of the requests to the service; empty unless the record
 *     states it
 * @param latency the latency of those requests; empty unless the record states it
 * @param phases the failed share from each time on; empty if it is constant
 */
public record RecordedImpact(
    String service,
    long startNanos,
    OptionalLong endNanos,
    OptionalDouble failedShare,
    Optional<Duration> latency,
    SortedMap<Long, Double> phases) {

  /** An impact of constant size. */
  public RecordedImpact(
      String service,
      long startNanos,
      OptionalLong endNanos,
      OptionalDouble failedShare,
      Optional<Duration> latency) {
    this(service, startNanos, endNanos, failedShare, latency, new TreeMap<>());
  }
}
