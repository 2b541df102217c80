package dev.skew.world.service;

import dev.skew.world.meter.Histogram;

/** An instance's counters for incoming calls, since its process started. */
@SuppressWarnings("EnumOrdinal") // the ordinal never leaves this object
public final class ServiceCounters {

  private final Histogram[] durations = new Histogram[Status.values().length];
  private final ProxyCounters proxy = new ProxyCounters();
  private final CallCounters users = new CallCounters();
  private long firstAttempts;
  private long firstUserAttempts;
  private long retries;
  private long external;

  ServiceCounters() {
    for (int i = 0; i < durations.length; i++) {
      durations[i] = Histogram.ofRequests();
    }
  }

  /** Calls that were first attempts. */
  public long firstAttempts() {
    return firstAttempts;
  }

  /** The part of {@link #firstAttempts} that came from users. */
  public long firstUserAttempts() {
    return firstUserAttempts;
  }

  /** Calls that their callers marked as retries. */
  public long retries() {
    return retries;
  }

  /**
   * The time from a call's arrival to its response, in seconds. The callee cannot recognize an
   * invalid response, so that counts as {@link Status#OK}.
   */
  public Histogram durations(Status status) {
    return durations[status.ordinal()];
  }

  /** The outcomes of the calls that came from users; one that the user canceled has failed. */
  public CallCounters users() {
    return users;
  }

  /** The same calls as a proxy in front of the instance counts them. */
  public ProxyCounters proxyCounters() {
    return proxy;
  }

  /** Requests from outside the graph, which only the proxy counts. */
  public long external() {
    return external;
  }

  /** The requests that have been neither answered nor canceled. */
  long unanswered() {
    long answered = proxy.responsesByCode().values().stream().mapToLong(each -> each).sum();
    return firstAttempts + retries + external - answered - proxy.resets();
  }

  void onExternalRequests(int count) {
    external += count;
  }

  void onExternalResponse(Result result, long elapsedNanos, int count) {
    proxy.countResponses(result.code(), count);
    proxy.time(elapsedNanos, count);
  }

  void onRequests(boolean isRetry, int count) {
    if (isRetry) {
      retries += count;
    } else {
      firstAttempts += count;
    }
  }

  void onResponse(Result result, long elapsedNanos, int count) {
    Status reported = result.status() == Status.INVALID ? Status.OK : result.status();
    durations[reported.ordinal()].observeNanos(elapsedNanos, count);
    proxy.countResponses(result.code(), count);
    proxy.time(elapsedNanos, count);
  }

  void onFirstUserAttempts(int count) {
    firstUserAttempts += count;
  }

  void onUserResponse(Result result, long elapsedNanos, int count) {
    users.add(
        result.isFailure() ? CallCounters.Counter.FAILED : CallCounters.Counter.SUCCEEDED, count);
    users.durations().observeNanos(elapsedNanos, count);
  }

  void onCanceled(long elapsedNanos, int count) {
    proxy.countResets(count);
    proxy.time(elapsedNanos, count);
  }
}
