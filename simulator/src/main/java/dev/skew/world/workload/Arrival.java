package dev.skew.world.workload;

/** The arrival process of a client's operations. */
public sealed interface Arrival {

  /** The number of concurrent sessions. */
  int sessions();

  /**
   * Operations arrive as a Poisson process, regardless of earlier responses. This models many
   * independent users, whose load does not drop when the store slows down.
   *
   * @param ratePerSecond operations per second across all sessions
   * @param sessions the sessions to which operations are assigned round-robin
   */
  record OpenLoop(double ratePerSecond, int sessions) implements Arrival {

    private static final double MAX_RATE_PER_SECOND = 1_000_000;

    public OpenLoop {
      if (!(ratePerSecond > 0 && ratePerSecond <= MAX_RATE_PER_SECOND)) {
        throw new IllegalArgumentException(
            "rate must be in (0, 1000000] operations per second, got " + ratePerSecond);
      }
      requireSessions(sessions);
    }
  }

  /**
   * Each session has at most one operation in flight and starts the next after the response.
   *
   * @param concurrency number of sessions
   * @param thinkNanos mean of the exponential pause between a response and the next operation
   * @param paceNanos minimum time between the starts of two operations of a session
   */
  record ClosedLoop(int concurrency, long thinkNanos, long paceNanos) implements Arrival {

    public ClosedLoop {
      requireSessions(concurrency);
      if (thinkNanos < 0 || paceNanos < 0) {
        throw new IllegalArgumentException(
            "think time and pace must not be negative, got " + thinkNanos + " and " + paceNanos);
      }
    }

    @Override
    public int sessions() {
      return concurrency;
    }
  }

  private static void requireSessions(int sessions) {
    if (sessions < 1 || sessions > 100_000) {
      throw new IllegalArgumentException("sessions must be in [1, 100000], got " + sessions);
    }
  }
}
