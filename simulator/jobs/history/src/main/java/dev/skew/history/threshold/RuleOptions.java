package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.history.edit.Forecast;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.judge.score.Scorecard;
import dev.skew.judge.score.Tally;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Picks the few settings among which a team may want to choose. */
record RuleOptions(RuleContext context, NoiseEdits edits, Trials trials) {

  private static final int MAX_KINDS = 2;

  /**
   * The rule as it is, the proposals, an alternative to leaving series unwatched, and what it would
   * take to be quieter.
   */
  List<RuleOption> table(List<Trial> proposed) {
    Set<Edit> shown = new LinkedHashSet<>(List.of(trials.current().edit()));
    proposed.forEach(each -> shown.add(each.edit()));
    Tally best = (proposed.isEmpty() ? trials.current() : proposed.get(0)).card().whole();
    List<MarkedEpisode> recurring = context.marks().possibleNoise();
    if (!recurring.isEmpty() || proposed.isEmpty()) {
      shown.addAll(ofDifferentKinds(edits.assuming(recurring)));
    }
    if (proposed.stream().anyMatch(each -> each.edit().exclusion().isPresent())) {
      edits.assuming(List.of()).stream()
          .map(Forecast::edit)
          .filter(each -> each.exclusion().isEmpty())
          .findFirst()
          .ifPresent(shown::add);
    }
    if (!best.isWithin(context.policy().pagesPerWeek())) {
      edits.withinBudget().ifPresent(shown::add);
    }
    return shown.stream().map(trials::of).map(this::option).toList();
  }

  private List<Edit> ofDifferentKinds(List<Forecast> bestFirst) {
    List<Edit> different = new ArrayList<>();
    for (Forecast each : bestFirst) {
      boolean isNew =
          different.stream().noneMatch(other -> other.isOfSameKind(each.edit(), context.rule()));
      boolean changesBoth =
          each.edit().limit().isPresent() && each.edit().forMillis() != context.rule().forMillis();
      if (isNew && (different.isEmpty() || !changesBoth) && different.size() < MAX_KINDS) {
        different.add(each.edit());
      }
    }
    return different;
  }

  private RuleOption option(Trial trial) {
    Periods periods = context.periods();
    Scorecard card = trial.card();
    return new RuleOption(
        trial.rule(),
        trial.edit().label(context.rule()),
        card.in(periods.earlier()),
        periods.later().map(card::in),
        card.whole(),
        trial.lost());
  }
}
