package dev.skew.world.clock;

import dev.skew.world.clock.SourceStatus.State;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * chronyd's source selection with its default limits. Unlike in {@link NtpSelection}, the majority
 * is that of the usable sources: one that is jittery or has too few samples does not vote.
 */
final class ChronySelection {

  /** {@code maxclockerror}: the assumed instability of the oscillator. */
  static final double MAX_CLOCK_ERROR = 1e-6;

  private static final double MAX_DISTANCE = 3;
  private static final double MAX_JITTER = 1;
  private static final double STRATUM_WEIGHT = 1e-3;
  private static final double RESELECT_DISTANCE = 1e-4;
  private static final double SCORE_LIMIT = 10;
  private static final double COMBINE_LIMIT = 3;
  private static final int DISTANT_PENALTY = 32;

  /** The result of one selection. */
  enum Outcome {
    /** The selected source has a new sample, so the clock can be updated. */
    UPDATE,
    /** Nothing is to be done until another sample arrives. */
    WAIT,
    NO_SELECTABLE_SOURCES,
    NO_MAJORITY
  }

  /** The combined estimate of the selected source and those that agree with it. */
  record Estimate(
      double offset, double offsetError, double frequency, double frequencyError, double skew) {}

  private final boolean hasPenalties;
  private @Nullable ChronySource selected;

  ChronySelection(boolean hasPenalties) {
    this.hasPenalties = hasPenalties;
  }

  @Nullable ChronySource selected() {
    return selected;
  }

  /**
   * Sets the state of every source.
   *
   * @param updated the source that has just replied, if any
   */
  Outcome select(List<ChronySource> sources, @Nullable ChronySource updated, double now) {
    ChronySource previous = selected;
    selected = null;
    List<ChronySource> usable = usable(sources, now);
    if (usable.isEmpty()) {
      return Outcome.NO_SELECTABLE_SOURCES;
    }
    if (previous == null && isAnotherAboutToBeUsable(sources, usable)) {
      return Outcome.WAIT;
    }
    usable.forEach(source -> source.state = State.FALSETICKER);
    List<ChronySource> agreeing =
        Intersection.majority(
            usable, source -> source.history.bestOffsetAt(now), source -> distance(source, now));
    if (agreeing.isEmpty()) {
      return Outcome.NO_MAJORITY;
    }
    agreeing.forEach(source -> source.state = State.NOT_COMBINED);
    sources.stream()
        .filter(source -> !agreeing.contains(source))
        .forEach(source -> source.penalty = DISTANT_PENALTY);
    ChronySource best = best(agreeing, previous, updated, now);
    if (!best.equals(previous)) {
      if (!best.hasNewSample) {
        return Outcome.WAIT;
      }
      sources.forEach(source -> source.score = 1);
      sources.forEach(source -> source.penalty = 0);
    }
    selected = best;
    if (best.hasNewSample) {
      agreeing.forEach(source -> source.penalty = nextPenalty(source, best, now));
    }
    agreeing.stream()
        .filter(source -> hasPenalties ? source.penalty == 0 : isCloseTo(source, best, now))
        .forEach(source -> source.state = State.COMBINED);
    best.state = State.SELECTED;
    return best.hasNewSample ? Outcome.UPDATE : Outcome.WAIT;
  }

  /** Averages offsets by root distance, and frequencies by their variance. */
  static Estimate combine(List<ChronySource> sources, ChronySource selected, double now) {
    double offsetWeights = 0;
    double offsets = 0;
    double offsetVariances = 0;
    double frequencyWeights = 0;
    double frequencies = 0;
    double skewWeights = 0;
    for (ChronySource source : sources) {
      if (source.state == State.SELECTED || source.state == State.COMBINED) {
        SampleHistory line = source.history;
        double weight = 1 / distance(source, now);
        double difference = line.offsetAt(now) - selected.history.offsetAt(now);
        offsetWeights += weight;
        offsets += weight * line.offsetAt(now);
        offsetVariances +=
            weight * (line.offsetError() * line.offsetError() + difference * difference);
        double precision = 1 / (line.frequencyError() * line.frequencyError());
        frequencyWeights += precision;
        frequencies += precision * line.frequency();
        skewWeights += 1 / (line.skew() * line.skew());
      }
    }
    return new Estimate(
        offsets / offsetWeights,
        StrictMath.sqrt(offsetVariances / offsetWeights),
        frequencies / frequencyWeights,
        1 / StrictMath.sqrt(frequencyWeights),
        1 / StrictMath.sqrt(skewWeights));
  }

  /** An unreachable source stays usable until the others have only newer samples. */
  private static List<ChronySource> usable(List<ChronySource> sources, double now) {
    for (ChronySource source : sources) {
      boolean isJittery =
          isWithinMaxDistance(source, now) && source.history.deviation() > MAX_JITTER;
      source.state = isJittery ? State.JITTERY : State.UNUSABLE;
    }
    List<ChronySource> candidates =
        sources.stream()
            .filter(source -> isWithinMaxDistance(source, now) && source.state != State.JITTERY)
            .toList();
    double oldest =
        candidates.stream()
            .filter(source -> source.reach != 0)
            .mapToDouble(source -> source.history.oldestTime())
            .min()
            .orElse(now);
    return candidates.stream()
        .filter(source -> source.reach != 0 || source.history.newestTime() >= oldest)
        .toList();
  }

  private static boolean isWithinMaxDistance(ChronySource source, double now) {
    return source.history.isFitted() && distance(source, now) <= MAX_DISTANCE;
  }

  /** At startup, the first source with enough samples waits for those that are one poll behind. */
  private static boolean isAnotherAboutToBeUsable(
      List<ChronySource> sources, List<ChronySource> usable) {
    int reach = usable.stream().mapToInt(source -> source.reach).max().orElseThrow();
    return usable.stream().allMatch(source -> source.polls < ChronySource.REACH_BITS)
        && sources.stream()
            .anyMatch(source -> !source.history.isFitted() && source.reach == reach >> 1);
  }

  /** The selected source is kept until another has been closer for several polls. */
  private static ChronySource best(
      List<ChronySource> agreeing,
      @Nullable ChronySource previous,
      @Nullable ChronySource updated,
      double now) {
    int lowest = agreeing.stream().mapToInt(source -> source.server.stratum()).min().orElseThrow();
    ToDoubleFunction<ChronySource> cost =
        source -> distance(source, now) + (source.server.stratum() - lowest) * STRATUM_WEIGHT;
    if (previous == null || !agreeing.contains(previous)) {
      return agreeing.stream().min(Comparator.comparingDouble(cost)).orElseThrow();
    }
    ChronySource best = previous;
    for (ChronySource source : agreeing) {
      if (source.equals(updated) || previous.equals(updated)) {
        double ratio =
            cost.applyAsDouble(previous) / (cost.applyAsDouble(source) + RESELECT_DISTANCE);
        source.score = Math.max(1, source.score * ratio);
      }
      if (source.score > Math.max(SCORE_LIMIT, best.score)) {
        best = source;
      }
    }
    return best;
  }

  /** A source is combined only after it has been close to the best one for many clock updates. */
  private static int nextPenalty(ChronySource source, ChronySource best, double now) {
    if (isCloseTo(source, best, now)) {
      return Math.max(0, source.penalty - 1);
    }
    return source.polls < ChronySource.REACH_BITS ? 1 : DISTANT_PENALTY;
  }

  private static boolean isCloseTo(ChronySource source, ChronySource best, double now) {
    double skews = source.history.skew() + best.history.skew() + MAX_CLOCK_ERROR;
    return distance(source, now) <= COMBINE_LIMIT * (distance(best, now) + RESELECT_DISTANCE)
        && Math.abs(source.history.frequency() - best.history.frequency()) <= COMBINE_LIMIT * skews;
  }

  /** The root distance, which grows faster once a source is silent for longer than its span. */
  private static double distance(ChronySource source, double now) {
    SampleHistory history = source.history;
    double overdue = now - 2 * history.newestTime() + history.oldestTime();
    return history.rootDistance(now) + MAX_CLOCK_ERROR * Math.max(0, overdue);
  }
}
