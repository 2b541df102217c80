package dev.skew.world.workload;

import dev.skew.world.meter.Histogram;

/** What a client process has counted of its own requests; attempts count one by one. */
public final class ClientCounters {

  private final Histogram answered = Histogram.ofRequests();
  private final Histogram timedOut = Histogram.ofRequests();
  private final Histogram served = Histogram.ofRequests();
  private final Histogram failed = Histogram.ofRequests();
  private long firstAttempts;
  private long retries;
  private long replies;
  private long timeoutNanos;
  private long retainedBytes;

  /** Requests that asked for something for the first time. */
  public long firstAttempts() {
    return firstAttempts;
  }

  /** Requests that tried something once more. */
  public long retries() {
    return retries;
  }

  /** Answers, those included that came after the client had given up. */
  public long replies() {
    return replies;
  }

  /** How long answers took that came in time, in seconds. */
  public Histogram answered() {
    return answered;
  }

  /** The part of {@link #answered} that is not {@link #failed}. */
  public Histogram served() {
    return served;
  }

  /** The answers that the client library reports as errors. */
  public Histogram failed() {
    return failed;
  }

  /** How long the client waited for those that did not, in seconds. */
  public Histogram timedOut() {
    return timedOut;
  }

  /** How long the client waits for an answer at present, 0 before it has asked. */
  public long timeoutNanos() {
    return timeoutNanos;
  }

  /**
   * A request was sent.
   *
   * @param waitsNanos after which it will be given up
   */
  void onSent(boolean isRetry, long waitsNanos) {
    timeoutNanos = waitsNanos;
    if (isRetry) {
      retries++;
    } else {
      firstAttempts++;
    }
  }

  void onAnswer(long tookNanos, boolean isFailure) {
    answered.observeNanos(tookNanos);
    (isFailure ? failed : served).observeNanos(tookNanos);
  }

  void onReply() {
    replies++;
  }

  /** Accounts for heap that the client has taken, or released if negative. */
  void retain(long bytes) {
    retainedBytes += bytes;
  }

  /** Estimated heap of causal contexts and timed-out requests. */
  public long estimatedBytes() {
    return retainedBytes;
  }
}
