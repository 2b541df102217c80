package dev.skew.serve.job;

import dev.skew.world.fault.Quantities;
import java.time.Duration;

/** Reads the time budget of a tuning. */
public final class TimeBudgetText {
  private TimeBudgetText() {}

  /** Throws an {@link IllegalArgumentException} unless the text is a positive duration. */
  public static Duration parse(String text) {
    String problem = "'%s' is not a positive duration, such as 90s or 2m".formatted(text);
    long nanos;
    try {
      nanos = Quantities.duration(text).toNanos();
    } catch (ArithmeticException | IllegalArgumentException e) {
      throw new IllegalArgumentException(problem, e);
    }
    if (nanos == 0) {
      throw new IllegalArgumentException(problem);
    }
    return Duration.ofNanos(nanos);
  }
}
