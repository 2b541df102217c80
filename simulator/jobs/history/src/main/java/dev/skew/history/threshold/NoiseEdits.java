package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.history.edit.Forecast;
import dev.skew.history.edit.Forecasts;
import dev.skew.history.edit.Loosening;
import dev.skew.history.edit.ValueScale;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.observe.time.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/** The edits of one rule against its noise, or against episodes that may turn out to be noise. */
final class NoiseEdits {

  private final RuleContext context;
  private final Forecasts forecasts;
  private final List<MarkedEpisode> noise;
  private final Unmasking unmasking;

  NoiseEdits(RuleContext context, RuleValues values, Optional<ValueScale> scale) {
    this.unmasking = new Unmasking(context, values, scale);
    this.context = context;
    this.forecasts = new Forecasts(context.backtest(), context.result(), scale);
    this.noise = context.marks().confirmedNoise();
  }

  /**
   * The edits that the episodes of a period support, the best first. Without a real episode,
   * nothing shows what a large move would cost.
   */
  List<Edit> chosenIn(TimeRange period, double stretch) {
    return Stream.concat(unmasking.in(period).stream(), loosenedIn(period, stretch).stream())
        .filter(each -> !isUnfounded(each))
        .toList();
  }

  /** Whether an edit ends a constant alert, of which no forecast knows how much is noise. */
  boolean isUnmasking(Edit edit, TimeRange period) {
    return unmasking.in(period).filter(edit::equals).isPresent();
  }

  /** The best edit, if it is too large to be written. */
  Optional<Edit> withheld() {
    return loosenedIn(context.periods().whole(), 1).stream().findFirst().filter(this::isUnfounded);
  }

  private boolean isUnfounded(Edit edit) {
    return context.marks().wanted().isEmpty() && forecasts.isLarge(edit);
  }

  private List<Edit> loosenedIn(TimeRange period, double stretch) {
    double allowed =
        context.allowedPages()
            * (double) period.millis()
            / (double) context.periods().whole().millis();
    return new Loosening(forecasts, context.marks().labels(), period, stretch)
        .edits(startingIn(period, noise), startingIn(period, allBut(noise)), allowed).stream()
            .filter(each -> each.lost().isEmpty())
            .map(Forecast::edit)
            .toList();
  }

  private static List<MarkedEpisode> startingIn(TimeRange period, List<MarkedEpisode> episodes) {
    return episodes.stream()
        .filter(each -> period.includes(each.episode().range().fromMillis()))
        .toList();
  }

  private List<MarkedEpisode> allBut(List<MarkedEpisode> silenced) {
    Set<MarkedEpisode> others = Set.copyOf(silenced); // never iterated
    return context.marks().episodes().stream().filter(each -> !others.contains(each)).toList();
  }

  double blindShare(Edit.Minimum minimum) {
    return forecasts.blindShare(minimum);
  }

  OptionalDouble failingShareAtLowestTraffic(Edit.Minimum minimum) {
    return forecasts.failingShareAtLowestTraffic(minimum);
  }

  /** Over the whole history. */
  Forecast forecast(Edit edit) {
    return forecasts.of(edit, noise, allBut(noise));
  }

  /** The edits that would be safe if some undecided episodes were noise too, the best first. */
  List<Forecast> assuming(List<MarkedEpisode> undecided) {
    List<MarkedEpisode> assumed = Stream.concat(noise.stream(), undecided.stream()).toList();
    return overWholeHistory().edits(assumed, allBut(assumed), context.allowedPages()).stream()
        .filter(each -> each.lost().isEmpty() && each.silenced() > each.remaining())
        .toList();
  }

  /** The edit that keeps the budget and gives up the least. */
  Optional<Edit> withinBudget() {
    List<MarkedEpisode> all = context.marks().with(Mark.NOISE);
    return overWholeHistory().editsAtAnyCost(all, allBut(all), context.allowedPages()).stream()
        .findFirst()
        .map(Forecast::edit);
  }

  private Loosening overWholeHistory() {
    return new Loosening(forecasts, context.marks().labels(), context.periods().whole(), 1);
  }
}
