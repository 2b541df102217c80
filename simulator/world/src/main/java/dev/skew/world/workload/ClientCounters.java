package dev.skew.world.workload;

import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Outcome;
import dev.skew.world.meter.Histogram;
import java.util.Optional;

/** A client process's counters for its own requests; each attempt counts separately. */
public final class ClientCounters {

  private final Histogram answered = Histogram.ofRequests();
  private final Histogram timedOut = Histogram.ofRequests();
  private final Histogram served = Histogram.ofRequests();
  private final Histogram failed = Histogram.ofRequests();
  private final Optional<UpdateCounters> updates;
  private final boolean reportsEveryError;
  private long firstAttempts;
  private long retries;
  private long replies;
  private long errors;
  private long timeoutNanos;
  private long retainedBytes;

  public ClientCounters() {
    this(Optional.empty(), /* reportsEveryError= */ false);
  }

  /**
   * @param reportsEveryError whether every error is {@link #failed}, whatever the protocol
   */
  public ClientCounters(Optional<UpdateCounters> updates, boolean reportsEveryError) {
    this.updates = updates;
    this.reportsEveryError = reportsEveryError;
  }

  /** Present if the process updates values. */
  public Optional<UpdateCounters> updates() {
    return updates;
  }

  /** Requests that were first attempts. */
  public long firstAttempts() {
    return firstAttempts;
  }

  /** Requests that were retries. */
  public long retries() {
    return retries;
  }

  /** Responses, including those that arrived after the timeout. */
  public long replies() {
    return replies;
  }

  /** The latency of the responses that arrived in time, in seconds. */
  public Histogram answered() {
    return answered;
  }

  /** The part of {@link #answered} that is not {@link #failed}. */
  public Histogram served() {
    return served;
  }

  /** The responses that the client library reports as errors. */
  public Histogram failed() {
    return failed;
  }

  /** The part of {@link #answered} that carried an error, whether or not it is {@link #failed}. */
  public long errors() {
    return errors;
  }

  /** How long the client waited for the requests that timed out, in seconds. */
  public Histogram timedOut() {
    return timedOut;
  }

  /** The client's current timeout, or 0 before its first request. */
  public long timeoutNanos() {
    return timeoutNanos;
  }

  /**
   * Records a request.
   *
   * @param requestTimeoutNanos its timeout
   */
  void onSent(boolean isRetry, long requestTimeoutNanos) {
    timeoutNanos = requestTimeoutNanos;
    if (isRetry) {
      retries++;
    } else {
      firstAttempts++;
    }
  }

  /**
   * @param isFailure whether the protocol of the client calls its error a failure
   */
  void onResponse(long latencyNanos, ClientResponse response, boolean isFailure) {
    boolean hasError = response.outcome() != Outcome.OK && !response.error().isEmpty();
    boolean isUnserved =
        hasError && !Completion.isFailedComparison(response.outcome(), response.error());
    answered.observeNanos(latencyNanos);
    (isFailure || (reportsEveryError && isUnserved) ? failed : served).observeNanos(latencyNanos);
    if (hasError) {
      errors++;
    }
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
