package dev.skew.history.threshold;

import dev.skew.observe.time.TimeRange;
import java.util.Optional;

/** A history, divided into the time on which settings are chosen and the time that checks them. */
public record Periods(TimeRange whole, long laterFromMillis) {

  private static final long HOUR_MILLIS = 3_600_000;
  private static final long DAY_MILLIS = 24 * HOUR_MILLIS;

  static Periods of(TimeRange whole, double holdout) {
    long division = whole.toMillis() - Math.round(holdout * (double) whole.millis());
    boolean isRounded = holdout > 0 && whole.millis() > 4 * DAY_MILLIS;
    return new Periods(
        whole, isRounded ? Math.round((double) division / HOUR_MILLIS) * HOUR_MILLIS : division);
  }

  public TimeRange earlier() {
    return new TimeRange(whole.fromMillis(), laterFromMillis);
  }

  /** Returns empty if nothing is held out. */
  public Optional<TimeRange> later() {
    return Optional.of(new TimeRange(laterFromMillis, whole.toMillis()))
        .filter(each -> each.millis() > 0);
  }
}
