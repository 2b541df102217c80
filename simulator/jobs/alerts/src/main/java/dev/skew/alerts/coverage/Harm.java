package dev.skew.alerts.coverage;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.meter.RequestCounts;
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

  /** The same for the few requests at the start of a fault. */
  private static final double MIN_BRIEF_SHARE = 0.05;

  /** The longest harm that counts as brief, if it ends while the fault continues. */
  private static final long BRIEF_MILLIS = 2 * 60_000;

  /** Requests before this time may meet a system that is still starting. */
  private static final long STARTUP_MILLIS = 30_000;

  /** From the mildest to the worst. */
  public enum Level implements Keyword {
    NONE,
    /** The system recovered by itself, as after a failover. */
    BRIEF,
    LASTING
  }

  /** Compares the requests during a fault with those before it. */
  public static Harm of(RequestCounts requests, long fromMillis, long untilMillis) {
    RequestCounts.Count before = before(requests, fromMillis);
    RequestCounts.Count during = requests.between(fromMillis, untilMillis);
    double share = excess(during, before);
    double late = excess(requests.between(fromMillis + BRIEF_MILLIS, untilMillis), before);
    double early = excess(requests.between(fromMillis, fromMillis + BRIEF_MILLIS), before);
    Level level = late > 0 ? Level.LASTING : early >= MIN_BRIEF_SHARE ? Level.BRIEF : Level.NONE;
    return new Harm(
        level,
        level == Level.LASTING ? Math.max(share, late) : level == Level.BRIEF ? early : 0,
        during.slow() - during.failed()
            > (before.slow() - before.failed())
                * (double) during.total()
                / Math.max(1, before.total()));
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
    return excess(requests.between(fromMillis, untilMillis), before(requests, faultMillis));
  }

  static RequestCounts.Count before(RequestCounts requests, long faultMillis) {
    return requests.between(STARTUP_MILLIS, faultMillis);
  }

  /** Requests that were already slow can still begin to fail. */
  private static double excess(RequestCounts.Count during, RequestCounts.Count before) {
    double failed =
        excess(during, before, each -> (double) each.failed() / Math.max(1, each.total()));
    return Math.max(failed, excess(during, before, RequestCounts.Count::badShare));
  }

  /** Of the requests that would have been served well; 0 if chance could explain it. */
  private static double excess(
      RequestCounts.Count during,
      RequestCounts.Count before,
      ToDoubleFunction<RequestCounts.Count> share) {
    double usual = share.applyAsDouble(before);
    double perRequest = 1.0 / Math.max(1, during.total());
    double noise =
        3 * Math.sqrt(usual * (1 - usual) * (perRequest + 1.0 / Math.max(1, before.total())));
    double more = share.applyAsDouble(during) - usual;
    return more > noise && more >= MIN_SHARE + 2 * Math.sqrt(MIN_SHARE * perRequest)
        ? more / (1 - usual)
        : 0;
  }
}
