package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.history.edit.Forecast;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.overlay.Overlays;
import dev.skew.history.overlay.RuleResponse;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Scorecard;
import dev.skew.judge.score.Tally;
import dev.skew.judge.setting.Candidate;
import dev.skew.judge.setting.Effect;
import dev.skew.judge.setting.Goal;
import dev.skew.judge.setting.Holdout;
import dev.skew.judge.setting.RecordedSupport;
import dev.skew.judge.setting.SettingSource;
import dev.skew.monitoring.evidence.Part;
import dev.skew.observe.time.TimeRange;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The edits of one rule on a history. Forecasts rank them, and the later period is held out. */
final class RecordedSettings implements SettingSource<RecordedSettings.Change> {

  /** Bounds the evaluations for edits whose forecast promised too much. */
  private static final int MAX_TRIALS = 3;

  /** The gaps above the noise that keep a tier apart from one below it, and from one above it. */
  private static final List<Double> TIER_STRETCHES = List.of(2.0, 0.5);

  private final RuleContext context;
  private final NoiseEdits edits;
  private final Tightening tightening;
  private final Trials trials;
  private final Overlays overlays;
  private final boolean hasTiers;
  private final Tally before;

  /** An edit that was chosen for a goal on a period. */
  final class Change implements Candidate {
    private final Goal goal;
    private final TimeRange period;
    private final Edit edit;
    private final boolean isFallback;

    private Change(Goal goal, TimeRange period, Edit edit, boolean isFallback) {
      this.isFallback = isFallback;
      this.goal = goal;
      this.period = period;
      this.edit = edit;
    }

    Trial trial() {
      return trials.of(edit);
    }

    @Override
    public Effect estimate() {
      if (goal == Goal.TIGHTEN || edits.isUnmasking(edit, period)) {
        return new Effect(true, true, 0, new RecordedSupport(1, 1));
      }
      Forecast forecast = edits.forecast(edit);
      boolean isHeldOut = !period.equals(context.periods().whole());
      boolean mayFire =
          goal == Goal.SILENCE
              ? overlays.responseOf(context.rule()).isPresent()
              : hasWantedEpisode();
      return new Effect(
          isHeldOut
              ? forecast.remaining() == 0
              : isQuiet(forecast.remaining(), forecast.remaining() + forecast.silenced()),
          mayFire,
          forecast.lost().size(),
          new RecordedSupport(0, forecast.silenced()));
    }

    @Override
    public Effect measure() {
      Trial trial = trial();
      Tally after = trial.card().whole();
      boolean hasSameData = trial.result().tested().equals(context.result().tested());
      boolean isShownToFire =
          goal == Goal.SILENCE
              ? firesOnOverlays(trial)
              : hasSameData && (goal == Goal.TIGHTEN || hasWantedEpisode());
      return new Effect(
          goal == Goal.TIGHTEN
              ? after.isWithin(context.policy().pagesPerWeek())
              : isQuiet(after.noisePages(), before.noisePages()),
          isShownToFire,
          Math.max(trial.lost().size(), before.caughtBeyond(after).size())
              + (missesEveryOutage(trial) ? 1 : 0),
          new RecordedSupport(
              after.caughtBeyond(before).size() + caughtSooner(after),
              before.noisePages() - after.noisePages()));
    }

    @Override
    public Holdout holdout() {
      Scorecard card = trial().card();
      return new Holdout.LaterPeriod(
          card.in(context.periods().later().orElseThrow()).noisePages(), isAsGoodAsHindsight());
    }

    private boolean isAsGoodAsHindsight() {
      TimeRange whole = context.periods().whole();
      if (goal == Goal.TIGHTEN) {
        return tightening.in(whole).stream()
            .flatMap(each -> each.incidents().stream())
            .allMatch(each -> isGained(each, trial().card().whole()));
      }
      // The later period can bring the first real episode, or noise that comes nearer.
      return isFallback
          || edits.chosenIn(whole, 1).stream().findFirst().filter(edit::equals).isPresent();
    }
  }

  RecordedSettings(
      RuleContext context,
      NoiseEdits edits,
      Tightening tightening,
      Trials trials,
      Overlays overlays,
      boolean hasTiers) {
    this.context = context;
    this.edits = edits;
    this.tightening = tightening;
    this.trials = trials;
    this.overlays = overlays;
    this.hasTiers = hasTiers;
    this.before = trials.current().card().whole();
  }

  private int caughtSooner(Tally after) {
    return (int) before.catches().stream().filter(each -> isGained(each.incident(), after)).count();
  }

  /** Whether another version catches an incident that the rule misses, or catches it far sooner. */
  private boolean isGained(Episode incident, Tally after) {
    return after.firstAlertMillis(incident).orElse(Long.MAX_VALUE)
        <= before.firstAlertMillis(incident).orElse(Long.MAX_VALUE) - Lapses.SOONER_MILLIS;
  }

  private boolean hasWantedEpisode() {
    return !context.marks().wanted().isEmpty();
  }

  /** An edit that cannot keep the budget is still worth making if it halves the noise. */
  private boolean isQuiet(int noise, int formerNoise) {
    return noise <= context.allowedPages() || 2 * noise <= formerNoise;
  }

  /** Whether the rule fires for a fault on the recorded traffic, but the edited one never does. */
  private boolean missesEveryOutage(Trial trial) {
    return overlays.responseOf(context.rule()).filter(each -> each.firedShare() > 0).isPresent()
        && overlays
            .responseOf(context.rule(), trial.rule())
            .filter(each -> each.firedShare() == 0)
            .isPresent();
  }

  private boolean firesOnOverlays(Trial trial) {
    return overlays
        .responseOf(context.rule(), trial.rule())
        .filter(each -> each.reach() == RuleResponse.Reach.ALWAYS)
        .isPresent();
  }

  @Override
  public boolean isNoisy() {
    return !before.isWithin(context.policy().pagesPerWeek());
  }

  @Override
  public boolean isRepeatable() {
    return false;
  }

  @Override
  public boolean isSilenceWanted() {
    return context.policy().statedBudget().isPresent()
        || context.marks().with(Mark.NOISE).stream()
            .anyMatch(each -> each.source() == MarkedEpisode.Source.ANSWER);
  }

  /** The later period tests only one choice, since it would otherwise take part in choosing. */
  @Override
  public List<Change> candidates(Goal goal, Part part) {
    Periods periods = context.periods();
    if (part == Part.WHOLE) {
      return bestIn(periods.whole(), goal, 1).limit(MAX_TRIALS).toList();
    }
    return periods.later().isEmpty()
        ? List.of()
        : bestIn(periods.earlier(), goal, 1).limit(1).toList();
  }

  private Stream<Change> bestIn(TimeRange period, Goal goal, double stretch) {
    Stream<Edit> best =
        goal == Goal.TIGHTEN
            ? tightening.in(period).map(Tightening.Gain::edit).stream()
            : edits.chosenIn(period, stretch).stream();
    return best.map(each -> new Change(goal, period, each, false));
  }

  /** The candidates are already in the order of their forecasts. */
  @Override
  public List<Change> rank(List<Change> promising) {
    return promising;
  }

  /** The same edit further from the noise and nearer to it, and then an edit of another kind. */
  @Override
  public List<Change> fallbacks(Change chosen, List<Change> runnersUp) {
    if (!hasTiers) {
      return List.of();
    }
    Predicate<Change> isAlike = each -> each.edit.isOfSameKind(chosen.edit, context.rule());
    Stream<Change> moved =
        TIER_STRETCHES.stream()
            .flatMap(each -> bestIn(chosen.period, chosen.goal, each).filter(isAlike).limit(1));
    Stream<Change> other = bestIn(chosen.period, chosen.goal, 1).filter(isAlike.negate()).limit(1);
    Set<Edit> seen = new HashSet<>(List.of(chosen.edit)); // never iterated
    return Stream.concat(moved, other)
        .filter(each -> seen.add(each.edit))
        .map(each -> new Change(each.goal, each.period, each.edit, true))
        .toList();
  }
}
