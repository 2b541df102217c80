package dev.skew.history.edit;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.RuleResult;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.episode.Shape;
import dev.skew.history.episode.ShapeReader;
import dev.skew.judge.rule.EventCount;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Forecasts edits of one rule without evaluating them. */
public final class Forecasts {

  /** An edit should also catch an incident that has only this share of a recorded one's size. */
  public static final double MILDER = 0.7;

  // The size of an edit is the logarithm of the factor by which it makes a rule less sensitive.
  private static final double EXCLUSION_SIZE = StrictMath.log(4);
  private static final double FURTHER_VALUE_SIZE = 0.5;
  private static final double MINIMUM_SIZE = 0.3;
  private static final double BLIND_SIZE = 1;
  private static final double SECOND_CHANGE_SIZE = 1;

  /** The size that an edit gains if its {@code for} only just outlasts some noise. */
  private static final double TIGHT_FOR_SIZE = 0.5;

  private static final double FOR_MARGIN = 1.25;

  /** Real episodes that go far beyond a threshold show that it is safe. */
  private static final double CONFIRMED_THRESHOLD_SHARE = 0.5;

  /** Keeps the step from no {@code for} to a short one small. */
  private static final double BASE_MILLIS = Duration.ofMinutes(5).toMillis();

  /** An added delay of this length counts like half of the sensitivity. */
  private static final double DELAY_MILLIS = Duration.ofMinutes(30).toMillis();

  // A 'for' is far longer if it grows by both this time and this factor.
  private static final long LARGE_DELAY_MILLIS = Duration.ofMinutes(30).toMillis();
  private static final int LARGE_FOR_FACTOR = 4;

  private static final int TRAFFIC_SAMPLES = 499;

  private final Backtest backtest;
  private final RuleResult result;
  private final Rule.Alerting rule;
  private final Optional<ValueScale> scale;
  private final List<LabelMatcher> inputValues;
  private final Map<LabelMatcher, ShapeReader> narrowed = new HashMap<>(); // never iterated
  private double @Nullable [] traffic;
  private final Map<EventCount, ShapeReader> counts = new HashMap<>(); // never iterated

  /** Takes the scale if the rule has a threshold. */
  public Forecasts(Backtest backtest, RuleResult result, Optional<ValueScale> scale) {
    this.rule = result.rule();
    this.scale = scale;
    this.backtest = backtest;
    this.result = result;
    this.inputValues =
        scale.isEmpty() ? List.of() : InputLabels.exclusionsOf(result, backtest.history());
  }

  Rule.Alerting rule() {
    return rule;
  }

  Optional<ValueScale> scale() {
    return scale;
  }

  /** Whether an edit gives up most of the problems that the rule could tell of. */
  public boolean isLarge(Edit edit) {
    boolean isFarLonger =
        edit.forMillis() - rule.forMillis() > LARGE_DELAY_MILLIS
            && edit.forMillis() > LARGE_FOR_FACTOR * rule.forMillis();
    return isFarLonger || edit.limit().stream().anyMatch(each -> scale.orElseThrow().isFar(each));
  }

  /** The course of a count of events during an episode. */
  Shape countIn(MarkedEpisode episode, EventCount events) {
    return counts.computeIfAbsent(events, this::read).shapeOf(episode.episode().firings());
  }

  private ShapeReader read(EventCount events) {
    return new ShapeReader(backtest, result, result.firings())
        .read(events.events(), events.eventsPerUnit());
  }

  /** What counts the requests behind the rule's share or quantile. */
  Optional<EventCount> requests() {
    return scale
        .map(each -> backtest.unfolded(each.limit().measured()))
        .flatMap(
            each ->
                EventCount.ofWhole(each.expression())
                    .or(() -> EventCount.ofQuantile(each.expression()))
                    .map(count -> count.ignoring(each.addedLabels())));
  }

  /** What counts the failures behind the rule's share. */
  Optional<EventCount> failures() {
    return scale
        .filter(each -> each.limit().isUpper())
        .map(each -> backtest.unfolded(each.limit().measured()))
        .flatMap(
            each ->
                EventCount.ofPart(each.expression())
                    .map(count -> count.ignoring(each.addedLabels())));
  }

  /** The share of the time in which even a total outage would not reach a minimum. */
  public double blindShare(Edit.Minimum minimum) {
    return (double) Arrays.stream(traffic()).filter(each -> each <= minimum.count()).count()
        / Math.max(1, traffic().length);
  }

  /** The share of the requests that must fail at the lowest traffic, if a minimum counts those. */
  public OptionalDouble failingShareAtLowestTraffic(Edit.Minimum minimum) {
    return requests().filter(minimum.events()::equals).isPresent()
        ? OptionalDouble.empty()
        : Arrays.stream(traffic()).map(each -> minimum.count() / each).max();
  }

  /** The requests in the rule's window, at evenly spaced times. */
  private double[] traffic() {
    if (traffic == null) {
      EventCount requests = requests().orElseThrow();
      TimeRange range = backtest.history().range();
      traffic =
          backtest
              .query(
                  requests.events(),
                  Math.max(result.group().intervalMillis(), range.millis() / TRAFFIC_SAMPLES))
              .between(range.fromMillis(), range.toMillis())
              .flatMapToDouble(Samples::values)
              .map(each -> each * requests.eventsPerUnit())
              .toArray();
    }
    return traffic;
  }

  /** Takes the episodes that the edit is meant to silence, and those that it should keep. */
  public Forecast of(Edit edit, List<MarkedEpisode> noise, List<MarkedEpisode> kept) {
    int remaining = (int) noise.stream().filter(each -> !firingTimes(edit, each).isEmpty()).count();
    List<MarkedEpisode> lost =
        kept.stream().filter(each -> !each.isKeptBy(firingTimes(edit, each))).toList();
    List<MarkedEpisode> wanted =
        kept.stream().filter(each -> each.mark().isWanted() && !lost.contains(each)).toList();
    boolean isRobust =
        wanted.stream().noneMatch(each -> missesIfMilder(edit, each, this::nearerToUsual));
    List<MarkedEpisode> missedIfMilder =
        wanted.stream()
            .filter(
                each ->
                    missesIfMilder(edit, each, this::nearerToUsual)
                        || missesIfMilder(edit, each, Forecasts::nearerToZero))
            .toList();
    boolean isConfirmed = isRobust && !wanted.isEmpty();
    double size =
        sizeOf(edit, isConfirmed)
            + StrictMath.log1p((double) addedDelayMillis(edit, wanted) / DELAY_MILLIS)
            + (hasTightFor(edit, noise, remaining) ? TIGHT_FOR_SIZE : 0);
    return new Forecast(
        edit, noise.size() - remaining, remaining, lost, missedIfMilder, isRobust, size);
  }

  /** No edit has both a threshold and a minimum, so one shape decides. */
  TimeRanges firingTimes(Edit edit, MarkedEpisode episode) {
    if (edit.exclusion().filter(each -> !each.matches(episode.episode().series())).isPresent()) {
      return TimeRanges.NONE;
    }
    if (leavesOutInput(edit)) {
      return shapeWithout(edit.exclusion().orElseThrow(), episode)
          .firingAbove(scale.orElseThrow().signedThreshold(), edit.forMillis());
    }
    if (edit.minimum().isPresent()) {
      Edit.Minimum minimum = edit.minimum().get();
      return countIn(episode, minimum.events()).firingAbove(minimum.count(), edit.forMillis());
    }
    if (edit.limit().isEmpty() && edit.forMillis() == rule.forMillis()) {
      return episode.episode().firingTimes();
    }
    return episode.episode().shape().firingAbove(cutOf(edit), edit.forMillis());
  }

  /**
   * Whether an edit excludes a value of a label that the rule aggregates, which changes its values.
   */
  private boolean leavesOutInput(Edit edit) {
    return edit.exclusion().filter(inputValues::contains).isPresent();
  }

  private Shape shapeWithout(LabelMatcher exclusion, MarkedEpisode episode) {
    RuleLimit limit = scale.orElseThrow().limit();
    return narrowed
        .computeIfAbsent(
            exclusion,
            key ->
                new ShapeReader(backtest, result, result.firings())
                    .read(SelectorEdits.narrowed(limit.measured(), key), limit.sign()))
        .shapeOf(episode.episode().firings());
  }

  /** A negative matcher for each value of the labels that the rule sums over, if those are few. */
  List<LabelMatcher> inputValues() {
    return inputValues;
  }

  /** The shapes are only of the times at which the threshold as written was passed. */
  private double cutOf(Edit edit) {
    return edit.limit().isPresent()
        ? scale.orElseThrow().limit().sign() * edit.limit().getAsDouble()
        : Double.NEGATIVE_INFINITY;
  }

  /** Milder can mean with lower levels, shorter, or with fewer events. */
  private boolean missesIfMilder(Edit edit, MarkedEpisode episode, DoubleUnaryOperator lower) {
    if (edit.minimum().isPresent()) {
      Edit.Minimum minimum = edit.minimum().get();
      Shape events = countIn(episode, minimum.events()).within(episode.relevantTime());
      return MILDER * events.sustained(edit.forMillis()) <= minimum.count();
    }
    double written = scale.map(ValueScale::signedThreshold).orElse(Double.NEGATIVE_INFINITY);
    double edited = Math.max(written, cutOf(edit));
    Shape whole = relevantShape(episode);
    Shape shape =
        leavesOutInput(edit) ? shapeWithout(edit.exclusion().orElseThrow(), episode) : whole;
    for (double length : List.of(1.0, MILDER)) {
      double before = whole.sustained(Math.round((double) rule.forMillis() / length));
      double after = shape.sustained(Math.round((double) edit.forMillis() / length));
      if (Stream.of(DoubleUnaryOperator.identity(), lower)
          .anyMatch(
              each ->
                  each.applyAsDouble(before) > written && each.applyAsDouble(after) <= edited)) {
        return true;
      }
    }
    return false;
  }

  /** The part of an episode from which an alert in its relevant time follows. */
  Shape relevantShape(MarkedEpisode episode) {
    TimeRange time = episode.relevantTime();
    long from = episode.beganAsUsual() ? time.fromMillis() : episode.episode().onsetMillis();
    return episode.episode().shape().within(new TimeRange(from, time.toMillis()));
  }

  double nearerToUsual(double level) {
    return scale.map(each -> each.usual() + MILDER * (level - each.usual())).orElse(level);
  }

  private static double nearerToZero(double level) {
    return level > 0 ? MILDER * level : level / MILDER;
  }

  private long addedDelayMillis(Edit edit, List<MarkedEpisode> wanted) {
    return wanted.stream()
        .mapToLong(
            each ->
                each.firstAlertMillis(firingTimes(edit, each)).orElse(0)
                    - each.firstAlertMillis(each.episode().firingTimes()).orElse(0))
        .reduce(edit.forMillis() - rule.forMillis(), Math::max);
  }

  private boolean hasTightFor(Edit edit, List<MarkedEpisode> noise, int remaining) {
    Edit shorter =
        edit.withFor(
            Math.max(rule.forMillis(), Math.round((double) edit.forMillis() / FOR_MARGIN)));
    return edit.forMillis() > rule.forMillis()
        && noise.stream().filter(each -> !firingTimes(shorter, each).isEmpty()).count() > remaining;
  }

  private double sizeOf(Edit edit, boolean isConfirmed) {
    double size =
        StrictMath.log(
            (BASE_MILLIS + (double) edit.forMillis()) / (BASE_MILLIS + (double) rule.forMillis()));
    if (edit.limit().isPresent()) {
      double growth = StrictMath.log(scale.orElseThrow().growthTo(edit.limit().getAsDouble()));
      size += isConfirmed ? CONFIRMED_THRESHOLD_SHARE * growth : growth;
      size += edit.forMillis() == rule.forMillis() ? 0 : SECOND_CHANGE_SIZE;
    }
    if (edit.exclusion().isPresent()) {
      size +=
          EXCLUSION_SIZE
              + FURTHER_VALUE_SIZE * (edit.exclusion().get().value().split("\\|", -1).length - 1);
    }
    return size
        + edit.minimum().map(each -> MINIMUM_SIZE + BLIND_SIZE * blindShare(each)).orElse(0.0);
  }
}
