package dev.skew.map.trial;

import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.meter.RequestCounts.Count;
import java.util.function.ToDoubleFunction;

/** Finds out whether the requests of users are in a steady state, and continues them. */
final class SteadyRequests {

  private static final long PERIOD_MILLIS = SimulatedRun.PERIOD_MILLIS;

  /** Two counts are alike if they differ by fewer standard errors than this. */
  private static final double MAX_ERRORS = 3.5;

  /** They may also differ by this part of the larger one, since failures can come in bursts. */
  private static final double TOLERANCE = 0.1;

  /** About the smallest rise in the share of bad requests that a coverage map counts as harm. */
  private static final double HARM_THRESHOLD = 0.014;

  /** A rise is clearly above or below that if it differs from it by this many standard errors. */
  private static final double CLEAR_ERRORS = 2.5;

  private final RequestCounts sent = new RequestCounts(PERIOD_MILLIS);
  private final RequestCounts completed;
  private final Count healthy;

  /**
   * @param completed the counts of the run, which grow with it
   * @param healthy the requests of a run without a fault
   */
  SteadyRequests(RequestCounts completed, Count healthy) {
    this.completed = completed;
    this.healthy = healthy;
  }

  void onSent(long atMillis) {
    sent.add(atMillis, false, false);
  }

  /** The time before which every request has completed, so that the counts are final. */
  long finalUntil(long nowMillis) {
    long at = 0;
    while (at + PERIOD_MILLIS <= nowMillis
        && period(completed, at).total() == period(sent, at).total()) {
      at += PERIOD_MILLIS;
    }
    return at;
  }

  /** Whether the halves of a final period are alike, and leave no doubt whether users are hurt. */
  boolean isSteady(long fromMillis, long untilMillis) {
    long middle = (fromMillis + untilMillis) / 2;
    Count early = completed.between(fromMillis, middle);
    Count late = completed.between(middle, untilMillis);
    return areAlike(early.total(), late.total())
        && areAlike(early.failed(), late.failed())
        && areAlike(early.slow(), late.slow())
        && isHarmClear(completed.between(fromMillis, untilMillis));
  }

  private static boolean areAlike(long one, long other) {
    return Math.abs(one - other)
        <= MAX_ERRORS * Math.sqrt((double) (one + other)) + TOLERANCE * Math.max(one, other);
  }

  private boolean isHarmClear(Count during) {
    if (healthy.total() == 0) {
      return true; // there are no users to hurt
    }
    return Math.abs(errorsAboveThreshold(during)) >= CLEAR_ERRORS;
  }

  /** Whether users are clearly hurt in a final period. */
  boolean showHarm(long fromMillis, long untilMillis) {
    return errorsAboveThreshold(completed.between(fromMillis, untilMillis)) >= CLEAR_ERRORS;
  }

  private double errorsAboveThreshold(Count during) {
    return Math.max(
        errorsAboveThreshold(during, Count::failedShare),
        errorsAboveThreshold(during, Count::badShare));
  }

  private double errorsAboveThreshold(Count during, ToDoubleFunction<Count> share) {
    double threshold = share.applyAsDouble(healthy) + HARM_THRESHOLD;
    return (share.applyAsDouble(during) - threshold) * Math.sqrt(during.total() / threshold);
  }

  /** The counts up to a later time, if the last final period of a given length repeats. */
  RequestCounts continued(long nowMillis, long lengthMillis, long untilMillis) {
    long finalUntil = finalUntil(nowMillis);
    RequestCounts all = new RequestCounts(PERIOD_MILLIS);
    for (long at = 0; at < untilMillis; at += PERIOD_MILLIS) {
      all.add(at, at < finalUntil ? period(completed, at) : period(all, at - lengthMillis));
    }
    return all;
  }

  private static Count period(RequestCounts counts, long atMillis) {
    return counts.between(atMillis, atMillis + PERIOD_MILLIS);
  }
}
