package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.history.edit.Forecasts;
import dev.skew.history.edit.ValueScale;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.setting.Margin;
import dev.skew.observe.time.TimeRange;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the incidents that a rule should have caught, or caught sooner, and the edit for them. */
final class Tightening {

  /** A shorter {@code for} aims at this share of the time for which the condition was true. */
  private static final double SHARE_OF_TRUE_TIME = 0.25;

  private static final long MAX_WANTED_FOR_MILLIS = Duration.ofMinutes(15).toMillis();

  /**
   * An edit with the incidents that it is for.
   *
   * @param reached the least that the value reached in them; NaN if only {@code for} was too long
   */
  record Gain(Edit edit, List<Episode> incidents, double reached) {}

  private final RuleContext context;
  private final RuleValues values;
  private final Lapses lapses;
  private final Prominence prominence;

  /** Present if an incident was over too soon for the rule's {@code for}. */
  private final Optional<Prominence> briefly;

  Tightening(RuleContext context, RuleValues values, Lapses lapses) {
    this.context = context;
    this.values = values;
    this.lapses = lapses;
    this.prominence = sustainedFor(context.rule().forMillis());
    this.briefly =
        lapses.silent().stream()
            .filter(each -> !each.scope().isEmpty())
            .map(each -> each.range().millis())
            .filter(
                millis -> Forecasts.MILDER * (double) millis < (double) context.rule().forMillis())
            .min(Comparator.naturalOrder())
            .flatMap(millis -> shorterFor(0, millis))
            .map(this::sustainedFor);
  }

  private Prominence sustainedFor(long forMillis) {
    return new Prominence(
        context,
        lapses.incidents(),
        lapses::examined,
        values.recorded().tracks(Optional.empty()),
        new Prominence.Reading(values.sign(), values.cut(), forMillis));
  }

  Prominence prominence() {
    return prominence;
  }

  /**
   * The simplest edit among those for the most incidents. Returns empty unless an incident of a
   * period, which begins with the history, stands out in it.
   */
  Optional<Gain> in(TimeRange period) {
    return Stream.of(
            byThreshold(prominence, period),
            byDuration(period),
            briefly.flatMap(each -> byThreshold(each, period)))
        .flatMap(Optional::stream)
        .min(Comparator.comparingInt(each -> -each.incidents().size()));
  }

  private Optional<Gain> byThreshold(Prominence levels, TimeRange period) {
    Optional<ValueScale> found = values.scale(Double.POSITIVE_INFINITY);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    ValueScale scale = found.get();
    double written = scale.signedThreshold();
    return StandOuts.in(
            levels, period, StandOuts.Yardstick.of(scale), context.policy().toleratedPages(period))
        .filter(each -> each.weakest() <= written && each.background() + each.gap() < written)
        .map(
            each ->
                new Gain(
                    Edit.none(context.rule())
                        .withLimit(thresholdFor(each, levels, scale))
                        .withFor(levels.reading().forMillis()),
                    each.incidents(),
                    values.sign() * each.weakest()));
  }

  /** Where a value climbs slowly, a wide margin would cost hours, so the margin is narrower. */
  private static double thresholdFor(StandOuts found, Prominence levels, ValueScale scale) {
    double floor = found.background();
    double atMost = Math.min(found.highestThreshold(), Math.nextDown(scale.signedThreshold()));
    double usual = scale.roundAbove(floor, found.gap(), atMost);
    double least = found.leastGap();
    double prompt =
        found.incidents().stream()
            .mapToDouble(each -> levels.levelSoonAfter(each, floor + least))
            .min()
            .orElseThrow();
    return scale.limit().sign() * usual < prompt
        ? usual
        : scale.roundAbove(
            floor, least, Math.min(atMost, Math.max(Math.nextDown(prompt), floor + 1.25 * least)));
  }

  /**
   * For a condition that was true in an incident for far longer than ever else, but not for long
   * enough.
   */
  private Optional<Gain> byDuration(TimeRange period) {
    long background = prominence.longestTrueMillisIn(period);
    List<Episode> found =
        prominence.incidentsIn(period).stream()
            .filter(lapses::mayNeedShorterFor)
            .filter(each -> isClearlyLonger(prominence, each, background))
            .toList();
    return found.stream()
        .map(prominence::trueMillisIn)
        .min(Comparator.naturalOrder())
        .flatMap(shortest -> shorterFor(background, shortest))
        .map(each -> new Gain(Edit.none(context.rule()).withFor(each), found, Double.NaN));
  }

  /** A duration that outlasts the blips, and leaves most of an incident to act in. */
  private Optional<Long> shorterFor(long blipMillis, long incidentMillis) {
    double wanted =
        Math.max(
            Margin.USUAL.beyond((double) blipMillis),
            Math.min(SHARE_OF_TRUE_TIME * (double) incidentMillis, (double) MAX_WANTED_FOR_MILLIS));
    return Edit.DURATIONS.stream()
        .filter(each -> each >= blipMillis && each < context.rule().forMillis())
        .filter(each -> (double) each < Forecasts.MILDER * (double) incidentMillis)
        .min(Comparator.comparingDouble(each -> Math.abs((double) each - wanted)));
  }

  /** A blip that {@code for} is meant to ignore also happens during incidents. */
  static boolean isClearlyLonger(Prominence levels, Episode incident, long backgroundMillis) {
    long millis = levels.trueMillisIn(incident);
    if (incident.namesAlerts()) {
      return millis > backgroundMillis;
    }
    double factor = incident.scope().isEmpty() ? StandOuts.CLEAR : StandOuts.DISTINCT;
    return (double) millis > factor * (double) backgroundMillis && levels.isMostlyTrueIn(incident);
  }
}
