package dev.skew.observe.history;

import dev.skew.observe.telemetry.Samples;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * The last samples of a series in a run. If their two halves are alike, the series is in a steady
 * state, and repeating them continues it.
 */
public final class SeriesTail {

  /** How the second half differs from the first. */
  public enum Course {
    STEADY,
    /** A gauge has had the same value for most of the time, and has it now. */
    RESTING,
    /** A gauge rises at a constant rate, as the age of a stuck message does. */
    GROWING,
    /** The series disappears or is reset in both halves, as in a restart loop. */
    LOOPING,
    /** It does so in only one half. */
    INTERRUPTED,
    CHANGING
  }

  /** A value this close to the present is a timestamp in seconds. */
  private static final double TIMESTAMP_RANGE_SECONDS = 365 * 86_400;

  /** Two rates of growth are equal if they differ by less than this part of the larger one. */
  private static final double GROWTH_TOLERANCE = 0.3;

  /**
   * A counter has changed its rate if all increments of a half exceed the others by this factor.
   */
  private static final double RATE_FACTOR = 2;

  /** With fewer increments in a half, chance alone often separates them from the others. */
  private static final int MIN_INCREMENTS = 3;

  /** The largest part of its value by which a gauge that only drifts changes in a tail. */
  private static final double MAX_DRIFT = 0.001;

  private static final double MIN_RESTING_SHARE = 0.75;

  /**
   * The largest difference between the means of the halves of a steady gauge, as a part of its
   * range. A straight line has at least 0.5.
   */
  private static final double MAX_SHIFT = 0.4;

  /**
   * One sample of the tail.
   *
   * @param previous the last earlier value that is no stale marker
   */
  private record Step(long atMillis, double previous, double value) {

    boolean isStale() {
      return Samples.isStale(value);
    }

    boolean changes() {
      return !isStale() && Double.compare(previous, value) != 0;
    }

    double change() {
      return value - previous;
    }
  }

  private final HealthyMotion healthy;
  private final long endMillis;
  private final long lengthMillis;
  private final List<Step> steps = new ArrayList<>();
  private double lastValue;

  /**
   * Takes the samples of a period. A counter that first appears in it counts as 0 before that.
   *
   * @param endMillis the end, since the epoch; no sample is later
   * @param lengthMillis a multiple of the scrape interval
   */
  public SeriesTail(
      Samples samples,
      HealthyMotion healthy,
      long endMillis,
      long lengthMillis,
      long scrapeMillis) {
    this.healthy = healthy;
    this.endMillis = endMillis;
    this.lengthMillis = lengthMillis;

    int first = samples.countUpTo(endMillis - lengthMillis);
    if (first == 0 && !samples.isEmpty() && healthy.accumulates()) {
      for (long at = samples.millisAt(0) - scrapeMillis;
          at > endMillis - lengthMillis;
          at -= scrapeMillis) {
        steps.add(0, new Step(at, 0, 0));
      }
    } else if (!samples.isEmpty()) {
      lastValue = valueBefore(samples, first);
    }
    for (int i = first; i < samples.size(); i++) {
      Step step = new Step(samples.millisAt(i), lastValue, samples.valueAt(i));
      steps.add(step);
      lastValue = step.isStale() ? lastValue : step.value;
    }
  }

  private static double valueBefore(Samples samples, int index) {
    int found = Math.max(0, index - 1);
    while (found > 0 && Samples.isStale(samples.valueAt(found))) {
      found--;
    }
    return samples.valueAt(found);
  }

  /** Whether the value changes after one time and by another, both since the epoch. */
  public boolean changesBetween(long fromMillis, long toMillis) {
    return steps.stream()
        .anyMatch(
            each -> each.changes() && each.atMillis > fromMillis && each.atMillis <= toMillis);
  }

  public Course course() {
    int middle = 0;
    while (middle < steps.size() && steps.get(middle).atMillis <= endMillis - lengthMillis / 2) {
      middle++;
    }
    List<Step> early = steps.subList(0, middle);
    List<Step> late = steps.subList(middle, steps.size());

    if (isInterrupted(early) && isInterrupted(late)) {
      return Course.LOOPING;
    }
    if (isInterrupted(steps) || early.size() != late.size()) {
      return Course.INTERRUPTED;
    }
    if (!changes(steps)) {
      return Course.STEADY;
    }
    if (healthy.accumulates()) {
      // What never happens without a fault, such as an election, need not happen again.
      boolean mayBeOneTime = healthy.range() == 0 && changes(early) != changes(late);
      return mayBeOneTime || outpaces(early, late) || outpaces(late, early)
          ? Course.CHANGING
          : Course.STEADY;
    }
    if (isTimestamp()) {
      return changes(early) == changes(late) ? Course.STEADY : Course.CHANGING;
    }
    return courseOfGauge(early, late);
  }

  private boolean isInterrupted(List<Step> part) {
    for (Step each : part) {
      if (each.isStale() || isReset(each)) {
        return true;
      }
    }
    return false;
  }

  private boolean isReset(Step step) {
    return healthy.accumulates() && step.value < step.previous;
  }

  private static boolean changes(List<Step> part) {
    for (Step each : part) {
      if (each.changes()) {
        return true;
      }
    }
    return false;
  }

  private static boolean outpaces(List<Step> one, List<Step> other) {
    return one.size() >= MIN_INCREMENTS
        && increments(one).getMin() > RATE_FACTOR * increments(other).getMax();
  }

  private boolean isTimestamp() {
    return Math.abs(lastValue - endMillis / 1e3) < TIMESTAMP_RANGE_SECONDS;
  }

  private Course courseOfGauge(List<Step> early, List<Step> late) {
    DoubleSummaryStatistics all = levels(steps);
    double negligible = Math.max(healthy.range(), MAX_DRIFT * Math.abs(lastValue));
    if (all.getMax() - all.getMin() <= negligible) {
      return Course.STEADY;
    }

    if (changes(early) != changes(late)) {
      long resting =
          steps.stream().filter(each -> Double.compare(each.value, lastValue) == 0).count();
      return resting >= MIN_RESTING_SHARE * steps.size() ? Course.RESTING : Course.CHANGING;
    }

    if (growAlike(early, late)) {
      return Course.GROWING;
    }
    double shift = Math.abs(levels(late).getAverage() - levels(early).getAverage());
    return shift < MAX_SHIFT * (all.getMax() - all.getMin()) ? Course.STEADY : Course.CHANGING;
  }

  private boolean growAlike(List<Step> early, List<Step> late) {
    double before = increments(early).getSum();
    double after = increments(late).getSum();
    // A moving average levels off so slowly that only the order of its increments shows it.
    boolean levelsOff =
        increments(late).getMax() < increments(early).getMin() && after < (1 - MAX_DRIFT) * before;
    return !levelsOff
        && increments(steps).getMin() >= 0
        && Stream.of(early, late).allMatch(half -> half.stream().filter(Step::changes).count() > 1)
        && Math.abs(after - before) < GROWTH_TOLERANCE * Math.max(before, after);
  }

  private static DoubleSummaryStatistics levels(List<Step> part) {
    return part.stream().mapToDouble(Step::value).summaryStatistics();
  }

  private static DoubleSummaryStatistics increments(List<Step> part) {
    DoubleSummaryStatistics all = new DoubleSummaryStatistics();
    part.forEach(each -> all.accept(each.change()));
    return all;
  }

  /** Appends repetitions of the tail to the samples of its series, up to a time since the epoch. */
  public void repeatUntil(long untilMillis, Samples into) {
    Course course = healthy.accumulates() ? Course.STEADY : course();
    boolean addsUp = healthy.accumulates() || course == Course.GROWING || drifts();
    double value = lastValue;
    for (long shift = lengthMillis;
        endMillis - lengthMillis + shift < untilMillis;
        shift += lengthMillis) {
      for (Step each : steps) {
        if (each.atMillis + shift > untilMillis) {
          return;
        }
        if (each.isStale()) {
          into.add(each.atMillis + shift, Samples.STALE);
        } else if (course == Course.RESTING) {
          into.add(each.atMillis + shift, lastValue);
        } else {
          value = addsUp ? accumulated(value, each) : repeated(value, each, shift);
          into.add(each.atMillis + shift, value);
        }
      }
    }
  }

  /**
   * Whether a gauge creeps in one direction, as free disk space does. Repeating its values would
   * give it a saw-tooth shape.
   */
  private boolean drifts() {
    if (isTimestamp() || steps.size() < 2 * MIN_INCREMENTS || !changes(steps)) {
      return false;
    }
    DoubleSummaryStatistics increments = increments(steps);
    return (increments.getMin() > 0 || increments.getMax() < 0)
        && Math.abs(increments.getSum()) < MAX_DRIFT * Math.abs(lastValue);
  }

  private double accumulated(double value, Step step) {
    return isReset(step) ? step.value : value + step.change();
  }

  private double repeated(double value, Step step, long shiftMillis) {
    if (!isTimestamp()) {
      return step.value;
    }
    return step.changes() ? step.value + shiftMillis / 1e3 : value;
  }
}
