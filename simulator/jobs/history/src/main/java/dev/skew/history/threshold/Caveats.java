package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.history.edit.Forecasts;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.episode.RuleEpisode;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.judge.rule.ValueUnit;
import dev.skew.kernel.text.Listing;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.time.TimeRanges;
import dev.skew.observe.time.TimeText;
import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/** Says what a recommendation costs, and how far the history supports it. */
record Caveats(RuleContext context, NoiseEdits edits) {

  /** With fewer, a setting is fitted to what happened to go wrong. */
  private static final int ENOUGH_EPISODES = 6;

  private static final int MAX_NAMES = 3;

  /** How much later another version first fires in an episode. */
  private record Delay(MarkedEpisode episode, long beforeMillis, long afterMillis) {
    long addedMillis() {
      return afterMillis - beforeMillis;
    }
  }

  List<String> ofTighter(Trial trial) {
    return restsOn(trial.card().whole().caught(), "incident").stream().toList();
  }

  List<String> ofLooser(Trial trial) {
    List<String> caveats = new ArrayList<>(delays(trial));
    Edit edit = trial.edit();
    edit.exclusion()
        .ifPresent(
            each ->
                caveats.add(
                    "it no longer watches %s; give that its own rule".formatted(excluded(each))));
    edit.minimum().map(this::costOf).ifPresent(caveats::add);
    List<MarkedEpisode> missed = edits.forecast(edit).missedIfMilder();
    if (!missed.isEmpty()) {
      caveats.add(
          "it would miss a problem that is %.0f %% milder or shorter than %s"
              .formatted(
                  100 * (1 - Forecasts.MILDER),
                  Listing.of(missed.stream().map(MarkedEpisode::description).toList(), MAX_NAMES)));
    }
    if (missed.isEmpty()) {
      squeeze(edit).ifPresent(caveats::add);
    }
    coincidences(trial).ifPresent(caveats::add);
    int wanted = context.marks().wanted().size();
    caveats.addAll(
        wanted == 0
            ? List.of(withoutRealEpisode(edit))
            : restsOn(wanted, "real episode").stream().toList());
    return caveats;
  }

  String ofWithheld(Edit edit) {
    return "%s with 'for: %s' would end its noise, but without a real episode so large a move is only an option; the value may not tell noise from trouble"
        .formatted(edit.label(context.rule()), Durations.format(edit.forMillis()));
  }

  /**
   * A threshold that is nearer to the real episodes than to the old one leaves them little room.
   */
  private Optional<String> squeeze(Edit edit) {
    if (edit.limit().isEmpty() || context.marks().wanted().isEmpty()) {
      return Optional.empty();
    }
    RuleLimit limit = RuleLimit.in(context.rule().expression()).orElseThrow();
    double weakest =
        context.marks().wanted().stream()
            .mapToDouble(each -> each.episode().peak())
            .min()
            .orElseThrow();
    double moved = edit.limit().getAsDouble();
    return Optional.of(
            "a problem that stays between %s and %s goes unnoticed"
                .formatted(context.valueText(limit.value()), context.valueText(moved)))
        .filter(text -> 2 * limit.sign() * moved > weakest + limit.sign() * limit.value());
  }

  private String costOf(Edit.Minimum minimum) {
    double blind = edits.blindShare(minimum);
    OptionalDouble failing = edits.failingShareAtLowestTraffic(minimum);
    String cost =
        blind == 0 && failing.isPresent()
            ? "at the lowest traffic, that is %.0f %% of the requests"
                .formatted(100 * failing.getAsDouble())
            : "for %.0f %% of the time, traffic is too low for that even in a total outage"
                .formatted(100 * blind);
    return "it needs over %s; %s".formatted(minimum.text(), cost);
  }

  private static LabelMatcher excluded(LabelMatcher exclusion) {
    boolean isOne = exclusion.kind() == LabelMatcher.Kind.NOT_EQUAL;
    return LabelMatcher.of(
        isOne ? LabelMatcher.Kind.EQUAL : LabelMatcher.Kind.MATCH,
        exclusion.name(),
        exclusion.value());
  }

  private static Optional<String> restsOn(int count, String noun) {
    return Optional.of("it rests on only " + Sentences.count(count, noun))
        .filter(text -> count < ENOUGH_EPISODES);
  }

  private String withoutRealEpisode(Edit edit) {
    List<String> unseen = new ArrayList<>();
    if (edit.limit().isPresent()) {
      double moved = edit.limit().getAsDouble();
      unseen.add(
          "does not reach "
              + (context.backtest().unitOf(context.rule()) == ValueUnit.NONE
                  ? RuleLimit.in(context.rule().expression()).orElseThrow().textOf(moved)
                  : context.valueText(moved)));
    }
    if (edit.forMillis() > context.rule().forMillis()) {
      unseen.add("is over within " + Durations.format(edit.forMillis()));
    }
    return "no real episode shows that it still fires when it should"
        + (unseen.isEmpty()
            ? ""
            : "; a problem that %s goes unnoticed".formatted(String.join(" or ", unseen)));
  }

  /** The largest added delay of the real episodes, and the largest loss of the early warnings. */
  private List<String> delays(Trial trial) {
    Function<MarkedEpisode, TimeRanges> firing = context.marks().firingTimesOf(trial.result());
    List<Delay> all =
        context.marks().wanted().stream()
            .map(
                each ->
                    new Delay(
                        each,
                        each.firstAlertMillis(each.episode().firingTimes()).orElseThrow(),
                        each.firstAlertMillis(firing.apply(each)).orElseThrow()))
            .toList();
    List<String> texts =
        Stream.of(Mark.REAL, Mark.EARLY_WARNING)
            .flatMap(
                mark ->
                    all.stream()
                        .filter(each -> each.episode.mark() == mark)
                        .max(Comparator.comparingLong(Delay::addedMillis))
                        .stream())
            .filter(each -> each.addedMillis() > 0 && !each.episode.wasMasked())
            .map(Caveats::text)
            .toList();
    return texts.isEmpty() && all.stream().anyMatch(each -> !each.episode.wasMasked())
        ? List.of("it adds no delay")
        : texts;
  }

  private static String text(Delay delay) {
    String later =
        "it fires %s later in %s"
            .formatted(TimeText.duration(delay.addedMillis()), delay.episode.description());
    if (delay.episode.incidents().isEmpty()) {
      return later;
    }
    long start = delay.episode.incidents().get(0).range().fromMillis();
    return "%s: %s instead of %s"
        .formatted(
            later, relativeTo(start, delay.afterMillis), relativeTo(start, delay.beforeMillis));
  }

  private static String relativeTo(long startMillis, long atMillis) {
    String distance = TimeText.duration(Math.abs(atMillis - startMillis));
    return atMillis < startMillis ? distance + " ahead" : "after " + distance;
  }

  /** The incidents in which the rule had an episode that the team called noise. */
  private Optional<String> coincidences(Trial trial) {
    List<MarkedEpisode> noise = context.marks().with(Mark.NOISE);
    TimeRanges firing = trial.result().firingTimes();
    List<String> incidents =
        context.history().incidents().harmful().stream()
            .filter(each -> firing.millisWithin(each.window()) == 0)
            .filter(incident -> noise.stream().anyMatch(each -> beginsIn(each.episode(), incident)))
            .map(Episode::description)
            .toList();
    return Optional.of(
            "it no longer fires in %s, where its episode is marked as noise"
                .formatted(Listing.of(incidents, MAX_NAMES)))
        .filter(text -> !incidents.isEmpty());
  }

  private boolean beginsIn(RuleEpisode episode, Episode incident) {
    return incident.covers(episode.range().fromMillis())
        && incident.concerns(context.scopeLabels().complete(episode.series()));
  }
}
