package dev.skew.world.service;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.text.Keyword;

/**
 * The count-based circuit breaker of resilience4j ({@code CircuitBreakerStateMachine}, version 2).
 * It opens when the failure rate of recent calls reaches a threshold, rejects calls while open, and
 * then permits a few trial calls, whose results close or reopen it. A result counts for the state
 * in which it arrives.
 */
public final class CircuitBreaker {

  private Settings settings;
  private State state;
  private long openedNanos;
  private boolean[] failures;
  private int next;
  private int recorded;
  private int failed;
  private int permitted;

  CircuitBreaker(Settings settings) {
    this.settings = settings;
    this.state = initial(settings);
    this.failures = new boolean[settings.window()];
  }

  /** The current state of a breaker. */
  public enum State implements Keyword {
    CLOSED,
    OPEN,
    HALF_OPEN
  }

  /** The control mode: resilience4j's normal states, {@code DISABLED} or {@code FORCED_OPEN}. */
  public enum Mode {
    AUTO,
    /** All calls pass and none is counted. */
    DISABLED,
    /** All calls are rejected until the mode changes. */
    FORCED_OPEN
  }

  /**
   * The thresholds of a breaker.
   *
   * @param window the number of recent calls over which the failure rate is computed
   * @param minimumCalls the number of calls below which it stays closed
   * @param failureShare the failure rate at which it opens
   * @param openNanos how long it stays open
   * @param trials the calls that it permits when half-open
   */
  public record Settings(
      Mode mode, int window, int minimumCalls, double failureShare, long openNanos, int trials) {

    /** resilience4j's defaults, switched off. */
    public static final Settings OFF =
        new Settings(Mode.DISABLED, 100, 100, 0.5, 60_000_000_000L, 10);

    public Settings {
      if (window < 1 || minimumCalls < 1 || trials < 1 || openNanos < 1) {
        throw new IllegalArgumentException(
            "window, minimum calls, trials and open time must be positive, got %d, %d, %d and %d ns"
                .formatted(window, minimumCalls, trials, openNanos));
      }
      // The window never holds more calls (CircuitBreakerConfig does the same).
      minimumCalls = Math.min(minimumCalls, window);
      if (!(failureShare > 0 && failureShare <= 1)) {
        throw new IllegalArgumentException("share must be in (0, 1], got " + failureShare);
      }
    }

    public Settings withMode(Mode other) {
      return new Settings(other, window, minimumCalls, failureShare, openNanos, trials);
    }
  }

  public State state() {
    return state;
  }

  public Mode mode() {
    return settings.mode();
  }

  /** The number of calls in the current window. */
  public int recorded() {
    return recorded;
  }

  /** The number of failed calls in the current window. */
  public int failed() {
    return failed;
  }

  /** The failure rate, or -1 below the minimum number of calls. */
  public double failureShare() {
    return recorded < neededCalls() ? -1 : (double) failed / recorded;
  }

  /** Applies new settings, which reset the breaker unless they are equal. */
  void configure(Settings newSettings) {
    if (!newSettings.equals(settings)) {
      settings = newSettings;
      enter(initial(newSettings));
    }
  }

  private static State initial(Settings settings) {
    return settings.mode() == Mode.FORCED_OPEN ? State.OPEN : State.CLOSED;
  }

  /** Whether a call is permitted now. */
  boolean tryAcquire(long nowNanos) {
    if (settings.mode() != Mode.AUTO) {
      return settings.mode() == Mode.DISABLED;
    }
    if (state == State.OPEN && nowNanos - openedNanos >= settings.openNanos()) {
      enter(State.HALF_OPEN);
    }
    if (state == State.HALF_OPEN) {
      boolean permits = permitted < settings.trials();
      permitted += permits ? 1 : 0;
      return permits;
    }
    return state == State.CLOSED;
  }

  /** Releases the permit of a call whose result will never be known. */
  void release() {
    permitted = Math.max(0, permitted - 1);
  }

  /** Records the result of a call. */
  void record(long nowNanos, boolean failure) {
    if (settings.mode() != Mode.AUTO || state == State.OPEN) {
      return;
    }
    int size = state == State.HALF_OPEN ? settings.trials() : settings.window();
    if (recorded == size) {
      failed -= failures[next] ? 1 : 0;
    } else {
      recorded++;
    }
    failures[next] = failure;
    failed += failure ? 1 : 0;
    check(failed >= 0 && failed <= recorded, "%d of %d calls failed", failed, recorded);
    next = (next + 1) % size;
    evaluate(nowNanos);
  }

  private void evaluate(long nowNanos) {
    if (recorded < neededCalls()) {
      return;
    }
    if (failed >= settings.failureShare() * recorded) {
      enter(State.OPEN);
      openedNanos = nowNanos;
    } else if (state == State.HALF_OPEN) {
      enter(State.CLOSED);
    }
  }

  private int neededCalls() {
    return state == State.HALF_OPEN
        ? Math.min(settings.minimumCalls(), settings.trials())
        : settings.minimumCalls();
  }

  private void enter(State other) {
    state = other;
    failures = new boolean[other == State.HALF_OPEN ? settings.trials() : settings.window()];
    next = 0;
    recorded = 0;
    failed = 0;
    permitted = 0;
  }
}
