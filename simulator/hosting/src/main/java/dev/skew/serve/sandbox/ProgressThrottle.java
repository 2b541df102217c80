package dev.skew.serve.sandbox;

import static dev.skew.kernel.Checks.check;

/**
 * Limits how often an advancing run publishes its events and writes its progress to the journal. A
 * run that has stopped does both at once, because no later slice would.
 */
final class ProgressThrottle {

  private static final long PUBLISH_INTERVAL_NANOS = 100_000_000;
  private static final long REPORT_INTERVAL_NANOS = 1_000_000_000;

  private long publishedAtWallNanos;
  private long reportedAtWallNanos;

  /** The virtual time of the last report. It never decreases. */
  private long reportedNanos;

  ProgressThrottle(long wallNanos) {
    this.publishedAtWallNanos = wallNanos;
    this.reportedAtWallNanos = wallNanos;
  }

  /** Whether to publish new events now. If so, the next interval starts. */
  boolean tryPublish(long wallNanos, boolean isStopped) {
    boolean isDue = isStopped || wallNanos - publishedAtWallNanos > PUBLISH_INTERVAL_NANOS;
    if (isDue) {
      publishedAtWallNanos = wallNanos;
    }
    return isDue;
  }

  /** Whether to report a virtual time now. If so, the next interval starts. */
  boolean tryReport(long virtualNanos, long wallNanos, boolean isStopped) {
    check(
        virtualNanos >= reportedNanos,
        "the run went back from %d ns to %d ns",
        reportedNanos,
        virtualNanos);
    boolean isDue = isStopped || wallNanos - reportedAtWallNanos > REPORT_INTERVAL_NANOS;
    if (!isDue || virtualNanos == reportedNanos) {
      return false;
    }
    reportedNanos = virtualNanos;
    reportedAtWallNanos = wallNanos;
    return true;
  }
}
