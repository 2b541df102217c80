package dev.skew.map.coverage;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.meter.RequestCounts.Count;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What a fault did to the requests of users, beyond what went wrong before it.
 *
 * @param share the fraction of the requests that failed or took more than a second
 * @param isMostlySlow whether more of them were slow than failed
 */
public record Harm(Level level, double share, boolean isMostlySlow) {
  /** A smaller share of the requests does not count as harm. */
  private static final double MIN_SHARE = 0.01;

  /** Harm that ends soon after the start of a fault counts only from this share. */
  private static final double MIN_BRIEF_SHARE = 0.05;

  /** The longest harm that counts as brief, if it ends while the fault continues. */
  private static final long BRIEF_MILLIS = 2 * 60_000;

  /** Requests before this time may meet a system that is still starting. */
  private static final long STARTUP_MILLIS = 30_000;

  /** A rise must exceed the usual share by this many standard errors. */
  private static final double ERRORS_ABOVE_USUAL = 3;

  /** A rise must also exceed {@link #MIN_SHARE} by this many standard errors. */
  private static final double ERRORS_ABOVE_MINIMUM = 2;

  /** The levels of harm, from the mildest to the worst. */
  public enum Level implements Keyword {
    NONE,
    /** The system recovered by itself, as after a failover. */
    BRIEF,
    LASTING
  }

  /** Compares the requests during a fault with those before it. */
  public static Harm of(RequestCounts requests, long fromMillis, long untilMillis) {
    Count before = before(requests, fromMillis);
    Count during = requests.between(fromMillis, untilMillis);
    boolean isMostlySlow = addsMoreSlowThanFailed(during, before);

    double lateShare = hurtShare(requests.between(fromMillis + BRIEF_MILLIS, untilMillis), before);
    if (lateShare > 0) {
      return new Harm(Level.LASTING, Math.max(hurtShare(during, before), lateShare), isMostlySlow);
    }
    double earlyShare = hurtShare(requests.between(fromMillis, fromMillis + BRIEF_MILLIS), before);
    return earlyShare >= MIN_BRIEF_SHARE
        ? new Harm(Level.BRIEF, earlyShare, isMostlySlow)
        : new Harm(Level.NONE, 0, isMostlySlow);
  }

  static boolean isMarginal(RequestCounts requests, long fromMillis, long untilMillis) {
    Count before = before(requests, fromMillis);
    Count late = requests.between(fromMillis + BRIEF_MILLIS, untilMillis);
    double rise =
        Math.max(late.badShare() - before.badShare(), late.failedShare() - before.failedShare());
    return rise > MIN_SHARE / 2 && (rise < 2 * MIN_SHARE || hurtShare(late, before) == 0);
  }

  private static boolean addsMoreSlowThanFailed(Count during, Count before) {
    double usualDifference =
        (before.slow() - before.failed()) * (double) during.total() / Math.max(1, before.total());
    return during.slow() - during.failed() > usualDifference;
  }

  /** The median among those of the worst level, so that harm in a minority of the runs counts. */
  static Harm ofRuns(List<Harm> harms) {
    Level worst = harms.stream().map(Harm::level).max(Comparator.naturalOrder()).orElseThrow();
    List<Harm> sorted =
        harms.stream()
            .filter(each -> each.level == worst)
            .sorted(Comparator.comparingDouble(Harm::share))
            .toList();
    return sorted.get(sorted.size() / 2);
  }

  /** The share of the requests of a later range that a fault hurts. */
  static double shareIn(
      RequestCounts requests, long faultMillis, long fromMillis, long untilMillis) {
    return hurtShare(requests.between(fromMillis, untilMillis), before(requests, faultMillis));
  }

  static Count before(RequestCounts requests, long faultMillis) {
    return requests.between(STARTUP_MILLIS, faultMillis);
  }

  /**
   * Failures are also compared alone, because requests that were already slow can begin to fail.
   */
  private static double hurtShare(Count during, Count before) {
    return Math.max(
        significantRise(during, before, Count::failedShare),
        significantRise(during, before, Count::badShare));
  }

  /**
   * The rise of a share, as a fraction of the requests that would otherwise have been served well.
   * It is 0 if chance could explain it.
   */
  private static double significantRise(Count during, Count before, ToDoubleFunction<Count> share) {
    double usual = share.applyAsDouble(before);
    double rise = share.applyAsDouble(during) - usual;
    double weightDuring = 1.0 / Math.max(1, during.total());
    double weightBefore = 1.0 / Math.max(1, before.total());

    // The standard errors of a difference of two proportions, and of a small proportion.
    double errorOfRise = Math.sqrt(usual * (1 - usual) * (weightDuring + weightBefore));
    double errorOfMinimum = Math.sqrt(MIN_SHARE * weightDuring);
    boolean isSignificant =
        rise > ERRORS_ABOVE_USUAL * errorOfRise
            && rise >= MIN_SHARE + ERRORS_ABOVE_MINIMUM * errorOfMinimum;
    return isSignificant ? rise / (1 - usual) : 0;
  }
}
