package dev.skew.world.workload;

/** The arrival process of a client's operations. */
public sealed interface Arrival {

  int sessions();

  /**
   * The part of an open loop that is simulated.
   *
   * @param weight the mean number of real requests that an operation stands for
   * @param maxFullLoad the highest multiple of the configured rate at which all of them may be
   *     simulated; negative for never
   */
  record Sample(double weight, double maxFullLoad) {
    public static final double NEVER = -1;
    static final Sample ALL = new Sample(1, NEVER);
  }

  /**
   * Operations arrive as a Poisson process, regardless of earlier responses. This models many
   * independent users, whose load does not drop when the store slows down.
   *
   * @param ratePerSecond operations per second across all sessions
   * @param sessions the sessions to which operations are assigned round-robin
   * @param sample if each operation stands for many, the intervals are equal instead
   * @param daily scales the rate, in virtual time
   */
  record OpenLoop(double ratePerSecond, int sessions, Sample sample, DailyCurve daily)
      implements Arrival {

    private static final double MAX_RATE_PER_SECOND = 1_000_000;
    private static final double NANOS_PER_SECOND = 1e9;

    public OpenLoop {
      if (!(ratePerSecond > 0 && ratePerSecond <= MAX_RATE_PER_SECOND)) {
        throw new IllegalArgumentException(
            "rate must be in (0, 1000000] operations per second, got " + ratePerSecond);
      }
      requireSessions(sessions);
    }

    /** A Poisson process with a constant rate. */
    public OpenLoop(double ratePerSecond, int sessions) {
      this(ratePerSecond, sessions, Sample.ALL, DailyCurve.FLAT);
    }

    boolean isSampled() {
      return sample.weight() > 1;
    }

    /** Whether the current rate is low enough to simulate the requests outside the sample. */
    boolean maySendAll(double loadFactor, long nowNanos) {
      return loadFactor * daily.factorAt(nowNanos / NANOS_PER_SECOND) <= sample.maxFullLoad();
    }

    /** The time from now in which this many arrivals are expected. */
    long nanosFor(double arrivals, double loadFactor, long nowNanos) {
      double nanos = arrivals * NANOS_PER_SECOND / (ratePerSecond * loadFactor);
      if (daily.trough() < 1) {
        nanos =
            NANOS_PER_SECOND * daily.stretch(nowNanos / NANOS_PER_SECOND, nanos / NANOS_PER_SECOND);
      }
      return Math.min((long) nanos, Long.MAX_VALUE / 2);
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
