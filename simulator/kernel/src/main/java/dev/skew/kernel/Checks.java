package dev.skew.kernel;

import com.google.errorprone.annotations.FormatMethod;

/** Assertions that are enabled in every run, not only in tests. */
public final class Checks {

  private Checks() {}

  /**
   * Fails the run if an invariant is violated, which indicates a bug.
   *
   * @throws AssertionError with the formatted message if {@code condition} is false
   */
  @FormatMethod
  public static void check(boolean condition, String message, Object... values) {
    if (!condition) {
      throw new AssertionError(String.format(message, values));
    }
  }

  /** Overload that avoids boxing one number. */
  @FormatMethod
  public static void check(boolean condition, String message, long value) {
    if (!condition) {
      throw new AssertionError(String.format(message, value));
    }
  }

  /** Overload that avoids boxing two numbers. */
  @FormatMethod
  public static void check(boolean condition, String message, long first, long second) {
    if (!condition) {
      throw new AssertionError(String.format(message, first, second));
    }
  }

  /** Overload that avoids boxing three numbers. */
  @FormatMethod
  public static void check(boolean condition, String message, long first, long second, long third) {
    if (!condition) {
      throw new AssertionError(String.format(message, first, second, third));
    }
  }
}
