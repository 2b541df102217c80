package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.judge.evidence.Episodes;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Estimates the score of every threshold of a ladder with every {@code for} duration. */
final class Sweep {

  private static final long MAX_FOR_MILLIS = Duration.ofHours(2).toMillis();
  private static final int MAX_EXCURSIONS = 1_000;

  private final RuleContext context;
  private final Ladder ladder;
  private final Scoring scoring;
  private final List<Long> durations;
  private final RoughScorecard[][] cards;

  /** The time in which a series was pending or firing outside all incidents. */
  record Excursion(Labels series, TimeRange range) {}

  /** Indexes of a threshold and a duration. */
  record Setting(Sweep sweep, int rung, int duration) {

    RoughScorecard estimate() {
      return sweep.cards[rung][duration];
    }

    long forMillis() {
      return sweep.durations.get(duration);
    }

    Rule.Alerting rule() {
      return sweep.context.variant(sweep.ladder.rungs().get(rung).expression(), forMillis());
    }
  }

  /** Takes further durations that must be among its own. */
  Sweep(RuleContext context, Ladder ladder, Scoring scoring, List<Long> required) {
    this.context = context;
    this.ladder = ladder;
    this.scoring = scoring;
    Stream<Long> distinguishable =
        Edit.DURATIONS.stream()
            .filter(
                each ->
                    each == 0 || (each >= ladder.values().stepMillis() && each <= MAX_FOR_MILLIS));
    this.durations = Stream.concat(distinguishable, required.stream()).distinct().sorted().toList();
    this.cards = new RoughScorecard[ladder.rungs().size()][durations.size()];
    for (RoughScorecard[] row : cards) {
      Arrays.setAll(row, duration -> new RoughScorecard(this.scoring));
    }
    ladder.tracks().forEach(this::score);
  }

  private void score(Track track) {
    context.observer().stopIfCanceled();
    RoughScorecard.Alert alert = RoughScorecard.Alert.on(track.labels, scoring);
    scan(
        track,
        ladder.rungs(),
        durations,
        (rung, duration, pending, firing) -> cards[rung][duration].add(alert, pending, firing));
  }

  private void scan(
      Track track, List<Ladder.Rung> rungs, List<Long> forMillis, FiringScan.Sink sink) {
    new FiringScan(track, rungs, forMillis, context.rule().keepFiringForMillis(), sink)
        .run(ladder.sign());
  }

  Ladder ladder() {
    return ladder;
  }

  List<Long> durations() {
    return durations;
  }

  /** Returns empty unless the version of the rule is one of its settings. */
  Optional<Setting> settingOf(Rule.Alerting version) {
    return Optional.of(
            new Setting(
                this, ladder.indexOf(version.expression()), durations.indexOf(version.forMillis())))
        .filter(each -> each.rung >= 0 && each.duration >= 0);
  }

  /** The settings with a duration, from the most to the least sensitive. */
  List<Setting> withDuration(int duration) {
    return IntStream.range(0, cards.length)
        .mapToObj(rung -> new Setting(this, rung, duration))
        .toList();
  }

  /** The settings with a threshold, from the shortest to the longest. */
  List<Setting> withRung(int rung) {
    return IntStream.range(0, durations.size())
        .mapToObj(duration -> new Setting(this, rung, duration))
        .toList();
  }

  /** The false alerts of a setting, or some of them if they are many. */
  List<Excursion> excursions(Setting setting) {
    return ladder
        .tracks()
        .flatMap(track -> excursions(setting, track).stream())
        .limit(MAX_EXCURSIONS)
        .toList();
  }

  private List<Excursion> excursions(Setting setting, Track track) {
    Episodes episodes = scoring.episodes().of(track.labels);
    List<Excursion> found = new ArrayList<>();
    scan(
        track,
        List.of(ladder.rungs().get(setting.rung())),
        List.of(setting.forMillis()),
        (rung, duration, pending, firing) -> {
          if (!episodes.excuse(Firing.of(firing.fromMillis(), firing.toMillis(), pending))) {
            found.add(new Excursion(track.labels, new TimeRange(pending, firing.toMillis())));
          }
        });
    return found;
  }
}
