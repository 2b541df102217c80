package dev.skew.training.review;

import dev.skew.rehearse.drill.UserImpact;
import dev.skew.rehearse.measure.ResponseLog;
import java.util.List;

/**
 * A period in which users were affected, from its first failed request to its last.
 *
 * @param isOver false if users were still affected when the record ended
 * @param requests the requests of the worst affected role
 * @param shifts the lasting changes between a partial and a major impact
 */
public record ImpactPeriod(
    long fromNanos, long toNanos, boolean isOver, ResponseLog.Count requests, List<Shift> shifts) {

  public record Shift(long atNanos, UserImpact.Level level) {}

  public ImpactPeriod {
    shifts = List.copyOf(shifts);
  }

  /** The share of failed requests, rounded to a whole percent of at least 1. */
  long percent() {
    return Math.max(1, Math.round(100.0 * requests.failed() / Math.max(1, requests.total())));
  }
}
