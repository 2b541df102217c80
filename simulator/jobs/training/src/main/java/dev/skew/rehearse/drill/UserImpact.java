package dev.skew.rehearse.drill;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.measure.HealthSampler;
import dev.skew.rehearse.measure.ResponseLog;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What the requests of users met in the last seconds. Wrong answers, such as stale reads, and late
 * background work are not measured. The counts of a sample are scaled to the full traffic.
 *
 * @param failed the requests that failed or took over a second
 * @param total the requests to the worst affected system, or to all systems if none is affected
 */
public record UserImpact(Level level, long failed, long total, int seconds) {

  /** Fewer failed requests in a window can be chance. */
  static final int MIN_FAILURES = 5;

  /** The impact is major from this fraction of the requests. */
  static final double MAJOR_FRACTION = 0.5;

  /** The names are part of the journal's format. */
  public enum Level implements Keyword {
    NONE,
    PARTIAL,
    MAJOR
  }

  /** Returns empty if there are too few requests to tell. */
  static Optional<UserImpact> of(List<ResponseLog.Count> counts, int seconds) {
    Optional<ResponseLog.Count> worst =
        counts.stream()
            .filter(UserImpact::hurtsUsers)
            .min(Comparator.comparingDouble(ResponseLog.Count::successRatio));
    if (worst.isPresent()) {
      ResponseLog.Count count = worst.get();
      Level level = count.failed() >= MAJOR_FRACTION * count.total() ? Level.MAJOR : Level.PARTIAL;
      return Optional.of(new UserImpact(level, count.scaledFailed(), count.scaledTotal(), seconds));
    }
    long simulated = counts.stream().mapToLong(ResponseLog.Count::total).sum();
    long total = counts.stream().mapToLong(ResponseLog.Count::scaledTotal).sum();
    long failed = counts.stream().mapToLong(ResponseLog.Count::scaledFailed).sum();
    return simulated < MIN_FAILURES || counts.stream().anyMatch(UserImpact::isUnhealthy)
        ? Optional.empty()
        : Optional.of(new UserImpact(Level.NONE, failed, total, seconds));
  }

  static boolean hurtsUsers(ResponseLog.Count count) {
    return count.failed() >= MIN_FAILURES && isUnhealthy(count);
  }

  private static boolean isUnhealthy(ResponseLog.Count count) {
    return count.successRatio() < HealthSampler.HEALTHY_RATIO;
  }
}
