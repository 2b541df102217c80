package dev.skew.world.clock;

/**
 * The measurement from one exchange with a server (RFC 5905, section 8).
 *
 * @param offsetNanos how far the server's clock is ahead of ours
 * @param delayNanos round trip less the time spent in the server
 */
public record NtpSample(long offsetNanos, long delayNanos) {

  /**
   * Computes a sample from the four timestamps of an exchange.
   *
   * @param sentNanos when the request left, by our clock
   * @param arrivedNanos when it arrived, by the server's clock
   * @param repliedNanos when the reply left, by the server's clock
   * @param receivedNanos when it arrived, by our clock
   */
  public static NtpSample of(
      long sentNanos, long arrivedNanos, long repliedNanos, long receivedNanos) {
    long offset = ((arrivedNanos - sentNanos) + (repliedNanos - receivedNanos)) / 2;
    long delay = (receivedNanos - sentNanos) - (repliedNanos - arrivedNanos);
    return new NtpSample(offset, Math.max(0, delay));
  }
}
