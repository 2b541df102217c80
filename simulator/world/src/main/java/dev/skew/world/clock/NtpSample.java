package dev.skew.world.clock;

/**
 * The measurement from one exchange with a server (RFC 5905, section 8).
 *
 * @param offsetNanos how far the server's clock is ahead of ours
 * @param delayNanos round trip less the time spent in the server
 */
public record NtpSample(long offsetNanos, long delayNanos) {

  /**
   * From the four timestamps of an exchange.
   *
   * @param sentNanos by our clock
   * @param arrivedNanos by the server's
   * @param repliedNanos by the server's
   * @param receivedNanos by our clock
   */
  public static NtpSample of(
      long sentNanos, long arrivedNanos, long repliedNanos, long receivedNanos) {
    long offset = ((arrivedNanos - sentNanos) + (repliedNanos - receivedNanos)) / 2;
    long delay = (receivedNanos - sentNanos) - (repliedNanos - arrivedNanos);
    return new NtpSample(offset, Math.max(0, delay));
  }
}
