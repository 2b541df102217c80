package dev.skew.history.edit;

import dev.skew.history.episode.LabelPattern;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.episode.Shape;
import dev.skew.judge.setting.Margin;
import dev.skew.judge.statistics.RoundNumbers;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Lists the edits that silence some episodes of a rule and keep others.
 *
 * @param range the range of the history in which the episodes are
 * @param stretch multiplies the gap between the noise and a new threshold
 */
public record Loosening(Forecasts forecasts, LabelPattern labels, TimeRange range, double stretch) {

  // More than these are not few, and a rule on them would ignore real failures.
  private static final int MAX_REQUESTS = 100;
  private static final int MAX_FAILURES = 20;

  /** How far a threshold may go from the noise toward the weakest episode that it must keep. */
  private static final double MOST_OF_ROOM = 0.5;

  /** Leaving out one of two series is a larger edit than leaving out one of fifty. */
  private static final double UNWATCHED_SIZE = 2;

  private static final int BISECTIONS = 12;

  /**
   * The edits that silence any of the noise, the best first: those that lose nothing, keep the
   * budget and would catch a milder incident, and among these the smallest.
   *
   * @param allowed the episodes of noise that may remain
   */
  public List<Forecast> edits(List<MarkedEpisode> noise, List<MarkedEpisode> kept, double allowed) {
    List<Forecast> ranked = ranked(candidates(noise, kept), noise, kept, allowed);
    return ranked.stream().sorted(Comparator.comparingInt(each -> placeOf(each, ranked))).toList();
  }

  /**
   * A moved threshold makes the rule less sensitive for all series, so it goes behind an exclusion
   * that does as well.
   */
  private static int placeOf(Forecast edit, List<Forecast> ranked) {
    int own = 2 * ranked.indexOf(edit);
    return ranked.stream()
        .filter(each -> edit.edit().limit().isPresent() && each.edit().limit().isEmpty())
        .filter(
            each ->
                each.edit().exclusion().isPresent()
                    && each.edit().forMillis() <= edit.edit().forMillis())
        .filter(
            each ->
                each.lost().size() <= edit.lost().size() && each.remaining() <= edit.remaining())
        .findFirst()
        .map(each -> Math.max(own, 2 * ranked.indexOf(each) + 1))
        .orElse(own);
  }

  /** The edits that keep the budget, even if other episodes are lost for it. */
  public List<Forecast> editsAtAnyCost(
      List<MarkedEpisode> noise, List<MarkedEpisode> kept, double allowed) {
    return ranked(candidates(noise, List.of()), noise, kept, allowed).stream()
        .filter(each -> each.remaining() <= allowed)
        .toList();
  }

  private List<Forecast> ranked(
      List<Edit> edits, List<MarkedEpisode> noise, List<MarkedEpisode> kept, double allowed) {
    return edits.stream()
        .distinct()
        .map(each -> forecasts.of(each, noise, kept))
        .filter(each -> each.silenced() > 0)
        .sorted(
            Comparator.<Forecast>comparingInt(each -> each.lost().size())
                .thenComparingInt(each -> each.remaining() <= allowed ? 0 : each.remaining())
                .thenComparing(each -> !each.isRobust())
                .thenComparingDouble(
                    each ->
                        each.size()
                            + each.remaining()
                            + UNWATCHED_SIZE * unwatchedShare(each.edit())))
        .toList();
  }

  private double unwatchedShare(Edit edit) {
    return edit.exclusion().map(each -> 1 - labels.shareOfSeries(each)).orElse(0.0);
  }

  private List<Edit> candidates(List<MarkedEpisode> noise, List<MarkedEpisode> kept) {
    Edit none = Edit.none(forecasts.rule());
    List<Edit> edits = new ArrayList<>(settingsFrom(none, noise, kept));
    if (!RuleDocument.isGrafanaRule(
        forecasts.rule())) { // only its threshold and 'for' can be written
      edits.addAll(minimums(none, noise, kept));
      // Without a real episode, the value that makes the noise may be the one that matters.
      if (kept.stream().anyMatch(each -> each.mark().isWanted() || !each.incidents().isEmpty())) {
        forecasts.inputValues().forEach(each -> edits.add(none.excluding(each)));
      }
      new Exclusions(labels, range)
          .of(noise, kept)
          .map(none::excluding)
          .ifPresent(each -> edits.addAll(settingsFrom(each, noise, kept)));
    }
    return edits;
  }

  /**
   * Each longer {@code for} until one is clearly quiet, alone and with the threshold that it needs.
   */
  private List<Edit> settingsFrom(Edit base, List<MarkedEpisode> noise, List<MarkedEpisode> kept) {
    List<Edit> edits = new ArrayList<>();
    int quietDurations = 0;
    for (long millis : durationsFrom(base.forMillis())) {
      Edit longer = base.withFor(millis);
      List<MarkedEpisode> remaining =
          noise.stream().filter(each -> !forecasts.firingTimes(longer, each).isEmpty()).toList();
      edits.add(longer);
      forecasts
          .scale()
          .flatMap(scale -> withThreshold(longer, scale, remaining, kept))
          .ifPresent(edits::add);
      if (remaining.isEmpty() && ++quietDurations == 2) {
        break;
      }
    }
    return edits;
  }

  private static List<Long> durationsFrom(long millis) {
    return Stream.concat(Stream.of(millis), Edit.DURATIONS.stream().filter(each -> each > millis))
        .toList();
  }

  /** Just clear of the highest noise that is lower than all other episodes. */
  private Optional<Edit> withThreshold(
      Edit base, ValueScale scale, List<MarkedEpisode> noise, List<MarkedEpisode> kept) {
    if (noise.isEmpty()) {
      return Optional.empty();
    }
    long millis = base.forMillis();
    double below =
        kept.stream()
            .mapToDouble(each -> highestCutThatKeeps(each, scale, millis))
            .reduce(scale.ceiling(), Math::min);
    OptionalDouble highest =
        noise.stream()
            .mapToDouble(each -> each.episode().shape().sustained(millis))
            .filter(level -> level > scale.signedThreshold() && level < below)
            .max();
    if (highest.isEmpty()) {
      return Optional.empty();
    }
    double level = highest.getAsDouble();
    double gap = stretch * scale.gapAbove(level);
    double belowMilder =
        kept.stream()
            .filter(each -> each.mark().isWanted())
            .mapToDouble(
                each -> forecasts.nearerToUsual(forecasts.relevantShape(each).sustained(millis)))
            .reduce(below, Math::min);
    double atMost = level + MOST_OF_ROOM * (below - level);
    if (belowMilder < below && belowMilder - level >= gap / 2) {
      atMost = Math.nextDown(belowMilder);
    }
    return Optional.of(
        base.withLimit(scale.roundAbove(level, Math.min(gap, atMost - level), atMost)));
  }

  /** A real episode needs more than any firing at all, so its limit is found by bisection. */
  private static double highestCutThatKeeps(
      MarkedEpisode episode, ValueScale scale, long forMillis) {
    Shape shape = episode.episode().shape();
    double high = shape.sustained(forMillis);
    if (!episode.mark().isWanted()
        || !Double.isFinite(high)
        || episode.isKeptBy(shape.firingAbove(Math.nextDown(high), forMillis))) {
      return high;
    }
    double low = scale.signedThreshold();
    for (int i = 0; i < BISECTIONS; i++) {
      double middle = (low + high) / 2;
      if (episode.isKeptBy(shape.firingAbove(middle, forMillis))) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private List<Edit> minimums(Edit base, List<MarkedEpisode> noise, List<MarkedEpisode> kept) {
    return Stream.of(
            forecasts.requests().map(each -> new Edit.Minimum(each, "request", MAX_REQUESTS)),
            forecasts
                .failures()
                .map(each -> new Edit.Minimum(each, "failed request", MAX_FAILURES)))
        .flatMap(Optional::stream)
        .filter(most -> most.events().readsCounter())
        .flatMap(most -> smallest(most, noise, kept).stream())
        .map(base::requiring)
        .toList();
  }

  /** Just above the highest count in the noise that is lower than in all other episodes. */
  private Optional<Edit.Minimum> smallest(
      Edit.Minimum most, List<MarkedEpisode> noise, List<MarkedEpisode> kept) {
    ToDoubleFunction<MarkedEpisode> count =
        each -> forecasts.countIn(each, most.events()).sustained(forecasts.rule().forMillis());
    double below = kept.stream().mapToDouble(count).reduce(most.count() + 1, Math::min);
    OptionalDouble highest =
        noise.stream().mapToDouble(count).map(Math::ceil).filter(each -> each < below).max();
    if (highest.isEmpty()) {
      return Optional.empty();
    }
    double least = highest.getAsDouble();
    double round =
        RoundNumbers.within(
            least, Math.floor(Math.min(Margin.USUAL.beyond(least), (least + below) / 2)));
    return Optional.of(new Edit.Minimum(most.events(), most.noun(), (int) round));
  }
}
