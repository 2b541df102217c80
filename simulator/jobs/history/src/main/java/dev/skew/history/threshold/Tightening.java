package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.history.edit.Forecasts;
import dev.skew.history.edit.ValueScale;
import dev.skew.judge.evidence.Episode;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the incidents that a rule should have caught, and the edit that catches them. */
final class Tightening {

  /**
   * An edit with the incidents that it is for.
   *
   * @param reached the least that the value reached in them; NaN if only {@code for} was too long
   */
  record Gain(Edit edit, List<Episode> incidents, double reached) {}

  private final RuleContext context;
  private final RuleValues values;
  private final List<Episode> uncaught;
  private final Prominence prominence;

  Tightening(RuleContext context, RuleValues values) {
    this.context = context;
    this.values = values;
    TimeRanges firing = context.result().firingTimes();
    this.uncaught =
        context.history().evidence().catchable(context.exposure()).stream()
            .filter(each -> firing.millisWithin(each.window()) == 0)
            .toList();
    Stream<Track> tracks =
        uncaught.isEmpty() ? Stream.empty() : values.recorded().tracks(Optional.empty());
    this.prominence = new Prominence(context, uncaught, tracks, values.sign(), values.cut());
  }

  /**
   * Returns empty unless an incident of a period, which begins with the history, stands out in it.
   */
  Optional<Gain> in(TimeRange period) {
    return byThreshold(period).or(() -> byDuration(period));
  }

  private Optional<Gain> byThreshold(TimeRange period) {
    Optional<ValueScale> found = values.scale(Double.POSITIVE_INFINITY);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    ValueScale scale = found.get();
    var yardstick =
        new StandOuts.Yardstick(
            scale.usual(), Math.abs(scale.usual()), scale.signedThreshold() - scale.usual());
    return StandOuts.in(prominence, period, yardstick, context.policy().toleratedPages(period))
        .filter(
            each ->
                each.weakest() <= scale.signedThreshold()
                    && each.background() + each.gap() < scale.signedThreshold())
        .map(
            each ->
                new Gain(
                    Edit.none(context.rule())
                        .withLimit(
                            scale.roundAbove(
                                each.background(),
                                each.gap(),
                                Math.min(
                                    each.highestThreshold(),
                                    Math.nextDown(scale.signedThreshold())))),
                    each.incidents(),
                    values.sign() * each.weakest()));
  }

  /**
   * For a condition that was true in an incident for far longer than ever else, but not for long
   * enough.
   */
  private Optional<Gain> byDuration(TimeRange period) {
    long background = prominence.longestTrueMillisIn(period);
    List<Episode> found =
        prominence.incidentsIn(period).stream()
            .filter(each -> isClearlyLonger(each, background))
            .toList();
    long shortest = found.stream().mapToLong(prominence::trueMillisIn).min().orElse(0);
    return Edit.DURATIONS.stream()
        .filter(each -> each >= background && each < context.rule().forMillis())
        .filter(each -> !found.isEmpty() && (double) each < Forecasts.MILDER * (double) shortest)
        .max(Comparator.naturalOrder())
        .map(each -> new Gain(Edit.none(context.rule()).withFor(each), found, Double.NaN));
  }

  /** A blip that {@code for} is meant to ignore also happens during incidents. */
  private boolean isClearlyLonger(Episode incident, long backgroundMillis) {
    long millis = prominence.trueMillisIn(incident);
    return incident.namesAlerts()
        ? millis > backgroundMillis
        : (double) millis > StandOuts.CLEAR * (double) backgroundMillis
            && 2 * millis >= incident.range().millis();
  }
}
