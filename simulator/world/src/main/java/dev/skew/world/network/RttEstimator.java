package dev.skew.world.network;

/**
 * The RTT estimator and retransmission timeout of RFC 6298, as in Linux ({@code
 * tcp_rtt_estimator}), which applies the 200 ms minimum to the variance term: {@code RTO = srtt +
 * max(200 ms, 4 mdev)}. On a path of 10 ms that is 210 ms.
 */
class RttEstimator {

  static final long MIN_VARIANCE_NANOS = 200_000_000L;
  private static final long MAX_RTO_NANOS = 120_000_000_000L;

  private long smoothedNanos;
  private long deviationNanos; // four times the mean deviation
  private long varianceNanos;
  private long largestDeviationNanos;
  private long roundEnd;
  private long rtoNanos;
  private long minNanos = Long.MAX_VALUE;

  /** Uses the handshake as the first sample. */
  RttEstimator(long handshakeNanos) {
    long sample = Math.max(1, handshakeNanos);
    smoothedNanos = sample;
    deviationNanos = 2 * sample;
    varianceNanos = Math.max(deviationNanos, MIN_VARIANCE_NANOS);
    largestDeviationNanos = varianceNanos;
    minNanos = sample;
    setRto();
  }

  long smoothedNanos() {
    return smoothedNanos;
  }

  /** The minimum RTT; unlike in Linux, it does not expire after five minutes. */
  long minNanos() {
    return minNanos;
  }

  long rtoNanos() {
    return rtoNanos;
  }

  void doubleRto() {
    rtoNanos = Math.min(2 * rtoNanos, MAX_RTO_NANOS);
  }

  /**
   * Adds a sample and resets the backoff.
   *
   * @param acked the first unacknowledged sequence number
   * @param next the next sequence number to be sent, which ends the current round trip
   */
  void sample(long nanos, long acked, long next) {
    long sample = Math.max(1, nanos);
    minNanos = Math.min(minNanos, sample);
    long error = sample - smoothedNanos;
    smoothedNanos += error / 8;
    long growth = Math.abs(error) - deviationNanos / 4;
    // A falling RTT raises the deviation eight times less than a rising one.
    deviationNanos += error < 0 && growth > 0 ? growth / 8 : growth;
    if (deviationNanos > largestDeviationNanos) {
      largestDeviationNanos = deviationNanos;
      varianceNanos = Math.max(varianceNanos, largestDeviationNanos);
    }
    if (acked > roundEnd) {
      if (largestDeviationNanos < varianceNanos) {
        varianceNanos -= (varianceNanos - largestDeviationNanos) / 4;
      }
      roundEnd = next;
      largestDeviationNanos = MIN_VARIANCE_NANOS;
    }
    setRto();
  }

  private void setRto() {
    rtoNanos = Math.min(smoothedNanos + varianceNanos, MAX_RTO_NANOS);
  }
}
