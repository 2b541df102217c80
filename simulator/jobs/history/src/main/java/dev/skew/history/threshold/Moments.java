package dev.skew.history.threshold;

import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.episode.RuleEpisode;
import dev.skew.history.episode.SeriesKeys;
import dev.skew.history.overlay.Overlays;
import dev.skew.judge.evidence.Episode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.observe.time.TimeText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the real episode that a setting only just catches, and the noise that it only just ignores.
 * Undecided episodes give no moment.
 *
 * @param setting the place of the trial in a sweep
 */
record Moments(
    RuleContext context, Trial trial, Optional<Sweep.Setting> setting, Overlays overlays) {

  private static final int MARGIN_STEPS = 3;
  private static final int MAX_SCANS = 4;

  List<Moment> all() {
    return Stream.of(weakestEpisode().or(this::firstCatch), fault(), nearMiss())
        .flatMap(Optional::stream)
        .toList();
  }

  /** An incident that only a tighter setting catches is weaker than any episode of the rule. */
  private Optional<Moment> weakestEpisode() {
    List<Episode> own = context.marks().incidents();
    if (trial.card().whole().catches().stream().anyMatch(each -> !own.contains(each.incident()))) {
      return Optional.empty();
    }
    Function<MarkedEpisode, TimeRanges> firing = context.marks().firingTimesOf(trial.result());
    return context.marks().wanted().stream()
        .sorted(Comparator.comparingDouble(each -> each.episode().peak()))
        .flatMap(
            each ->
                firing.apply(each).list().stream()
                    .filter(range -> each.relevantTime().includes(range.fromMillis()))
                    .map(
                        range ->
                            firingAt(
                                range.fromMillis(), each.description(), each.episode().series())))
        .findFirst();
  }

  private Optional<Moment> firstCatch() {
    List<Episode> own = context.marks().incidents();
    SeriesKeys keys = new SeriesKeys(context.rule());
    return trial.card().whole().catches().stream()
        .sorted(Comparator.comparing(each -> own.contains(each.incident())))
        .flatMap(
            caught ->
                trial.result().firings().stream()
                    .filter(each -> each.fromMillis() == caught.atMillis())
                    .map(
                        each ->
                            firingAt(
                                caught.atMillis(),
                                caught.incident().description(),
                                keys.of(each.labels()))))
        .findFirst();
  }

  private Moment firingAt(long atMillis, String description, Labels series) {
    return new Moment(
        Moment.Kind.INCIDENT,
        description,
        context.history(),
        around(atMillis - trial.rule().forMillis()),
        series);
  }

  private Optional<Moment> fault() {
    return overlays
        .exampleOf(context.rule(), trial.rule())
        .map(
            each ->
                new Moment(
                    Moment.Kind.FAULT,
                    each.description(),
                    each.history(),
                    each.range(),
                    Labels.EMPTY));
  }

  /** An edit was chosen for the noise that it ends, so that noise comes first. */
  private Optional<Moment> nearMiss() {
    return firstIgnored(formerNoise())
        .or(() -> firstIgnored(setting.stream().flatMap(this::nearestNoise)));
  }

  /** The noise of the rule as it is written, the largest first. */
  private Stream<Sweep.Excursion> formerNoise() {
    boolean isOutlasted = trial.rule().forMillis() > context.rule().forMillis();
    return context.marks().with(Mark.NOISE).stream()
        .map(MarkedEpisode::episode)
        .sorted(
            Comparator.comparingDouble(
                each -> isOutlasted ? (double) -each.durationMillis() : -each.peak()))
        .map(
            each ->
                new Sweep.Excursion(
                    each.series(),
                    new TimeRange(worstMillis(each, isOutlasted), each.range().toMillis())));
  }

  /** When the part of an episode began that came nearest to firing the edited rule. */
  private long worstMillis(RuleEpisode episode, boolean isOutlasted) {
    long forMillis = context.rule().forMillis();
    double level = episode.shape().sustained(forMillis);
    return episode.shape().firingAbove(Math.nextDown(level), forMillis).list().stream()
        .filter(each -> !isOutlasted)
        .mapToLong(each -> each.fromMillis() - forMillis)
        .findFirst()
        .orElse(episode.onsetMillis());
  }

  /**
   * The alerts outside all incidents that a lower threshold, or else a shorter duration, would add.
   */
  private Stream<Sweep.Excursion> nearestNoise(Sweep.Setting own) {
    Sweep sweep = own.sweep();
    List<Sweep.Setting> nearestFirst =
        new ArrayList<>(sweep.withRung(own.rung()).subList(0, own.duration()));
    nearestFirst.addAll(sweep.withDuration(own.duration()).subList(0, own.rung()));
    Collections.reverse(nearestFirst);

    int pages = own.estimate().unmeasured().falsePages();
    TimeRanges inDoubt =
        context.history().incidents().excused().union(context.result().firingTimes());
    return nearestFirst.stream()
        .filter(each -> each.estimate().unmeasured().falsePages() > pages)
        .limit(MAX_SCANS)
        .flatMap(each -> sweep.excursions(each).stream())
        .filter(each -> inDoubt.millisWithin(each.range()) == 0);
  }

  private Optional<Moment> firstIgnored(Stream<Sweep.Excursion> noise) {
    TimeRanges firing = trial.result().firingTimes();
    return noise
        .map(
            each ->
                new Moment(
                    Moment.Kind.NEAR_MISS,
                    "the near miss of " + TimeText.minute(each.range().fromMillis()),
                    context.history(),
                    around(each.range().fromMillis()),
                    each.series()))
        .filter(
            each ->
                firing.millisWithin(each.range()) == 0
                    && context.history().range().includes(each.range().fromMillis()))
        .findFirst();
  }

  /**
   * The period from shortly before a condition became true until shortly after the rule's {@code
   * for}.
   */
  private TimeRange around(long pendingMillis) {
    long margin = MARGIN_STEPS * RecordedValues.finestStepMillis(context.result().group());
    return new TimeRange(pendingMillis - margin, pendingMillis + trial.rule().forMillis() + margin);
  }
}
