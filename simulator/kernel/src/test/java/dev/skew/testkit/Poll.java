package dev.skew.testkit;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits for asynchronous work without competing with it for a core. */
public final class Poll {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration INTERVAL = Duration.ofMillis(20);

  /** A condition whose evaluation may throw. */
  public interface Condition<E extends Exception> {
    boolean holds() throws E;
  }

  /** Assertions whose evaluation may throw. */
  public interface Assertion<E extends Exception> {
    void check() throws E;
  }

  private Poll() {}

  /** Returns once the condition holds, and fails the test if it never does. */
  public static <E extends Exception> void until(Condition<E> condition) throws E {
    long startNanos = System.nanoTime();
    while (!condition.holds()) {
      if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
        throw new AssertionError("condition not met within " + TIMEOUT.toMinutes() + " minutes");
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }

  /** Returns once the assertion passes, and fails with its last error if it never does. */
  public static <E extends Exception> void untilAsserted(Assertion<E> assertion) throws E {
    long startNanos = System.nanoTime();
    while (true) {
      try {
        assertion.check();
        return;
      } catch (AssertionError failure) {
        if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
          throw failure;
        }
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }
}
