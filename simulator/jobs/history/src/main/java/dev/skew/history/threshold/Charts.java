package dev.skew.history.threshold;

import dev.skew.history.edit.Edit;
import dev.skew.history.edit.SelectorEdits;
import dev.skew.judge.rule.RuleLimit;
import dev.skew.judge.score.Scorecard;
import dev.skew.judge.score.Tally;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sweeps the settings of a rule, and turns the results into the data of charts. */
final class Charts {

  private static final int MAX_MARKS = 60;

  private final RuleContext context;
  private final RuleValues values;
  private final Trials trials;
  private final Map<Optional<LabelMatcher>, Sweep> sweeps = new HashMap<>(); // never iterated

  /** The settings of all trials so far are on the charts. */
  Charts(RuleContext context, RuleValues values, Trials trials) {
    this.context = context;
    this.values = values;
    this.trials = trials;
  }

  /** One chart for the rule as it is, and one more if the recommendation leaves out series. */
  List<ThresholdChart> marking(Optional<Trial> recommended) {
    return Stream.concat(Stream.of(trials.current()), recommended.stream())
        .map(each -> sweepOf(each.edit()))
        .distinct()
        .filter(each -> each.ladder().profile().series() > 0)
        .map(each -> of(each, recommended))
        .toList();
  }

  /** Returns empty for a rule with a minimum, which no chart shows. */
  Optional<Sweep.Setting> settingOf(Trial trial) {
    return sweepOf(trial.edit()).settingOf(trial.rule());
  }

  private Sweep sweepOf(Edit edit) {
    return sweeps.computeIfAbsent(
        edit.exclusion(),
        exclusion -> {
          List<Double> thresholds =
              trials.known().stream()
                  .flatMapToDouble(each -> each.edit().limit().stream())
                  .boxed()
                  .toList();
          return new Sweep(
              context,
              Ladder.of(context, values, exclusion, thresholds),
              trials.scoring(),
              trials.known().stream().map(each -> each.edit().forMillis()).toList());
        });
  }

  private ThresholdChart of(Sweep sweep, Optional<Trial> recommended) {
    List<Ladder.Rung> rungs = sweep.ladder().rungs();
    ValueProfile profile = sweep.ladder().profile();
    Map<Sweep.Setting, Scorecard> measured = new HashMap<>(); // never iterated
    trials
        .known()
        .forEach(
            each ->
                sweep
                    .settingOf(each.rule())
                    .ifPresent(setting -> measured.put(setting, each.card())));
    Map<ThresholdChart.Outcome, Integer> outcomes = new LinkedHashMap<>();
    List<List<Integer>> outcomeOf = new ArrayList<>();
    for (int rung = 0; rung < rungs.size(); rung++) {
      outcomeOf.add(
          sweep.withRung(rung).stream()
              .map(each -> outcome(each, Optional.ofNullable(measured.get(each))))
              .map(each -> outcomes.computeIfAbsent(each, key -> outcomes.size()))
              .toList());
    }
    return new ThresholdChart(
        title(sweep.ladder().exclusion()),
        context.backtest().unitOf(context.rule()),
        values.sign() > 0,
        context.periods().whole().fromMillis(),
        profile.bucketMillis(),
        context.periods().later().map(TimeRange::fromMillis).orElse(null),
        profile.series(),
        profile.outline(/* isUpper= */ false),
        profile.outline(/* isUpper= */ true),
        trials.scoring().expected().stream()
            .map(
                each ->
                    new ThresholdChart.Shade(
                        each.range().fromMillis(), each.range().toMillis(), each.title()))
            .toList(),
        rungs.stream().map(Ladder.Rung::threshold).toList(),
        rungs.stream().map(each -> PromqlEngine.format(each.expression())).toList(),
        sweep.durations().stream().map(millis -> millis / 1000.0).toList(),
        position(trials.current(), sweep).orElse(null),
        recommended.flatMap(each -> position(each, sweep)).orElse(null),
        List.copyOf(outcomes.keySet()),
        outcomeOf);
  }

  private String title(Optional<LabelMatcher> exclusion) {
    Expr shown = values.limit().map(RuleLimit::measured).orElse(context.rule().expression());
    return (values.limit().isEmpty() ? "1 while " : "")
        + PromqlEngine.format(
            exclusion.map(each -> SelectorEdits.narrowed(shown, each)).orElse(shown));
  }

  private static Optional<ThresholdChart.Position> position(Trial trial, Sweep sweep) {
    return sweep
        .settingOf(trial.rule())
        .map(each -> new ThresholdChart.Position(each.rung(), each.duration()));
  }

  /** A sweep is approximate, so a setting that the rule engine evaluated shows that result. */
  private ThresholdChart.Outcome outcome(Sweep.Setting setting, Optional<Scorecard> measured) {
    Tally tally = measured.map(Scorecard::whole).orElseGet(() -> setting.estimate().unmeasured());
    int[] buckets =
        measured
            .map(Scorecard::falsePageTimes)
            .orElseGet(setting.estimate()::falsePageTimes)
            .mapToInt(setting.sweep().ladder().profile()::bucketOf)
            .distinct()
            .toArray();
    int marks = Math.min(MAX_MARKS, buckets.length);
    return new ThresholdChart.Outcome(
        tally.catches().stream()
            .map(each -> trials.scoring().expected().indexOf(each.incident()))
            .toList(),
        tally.caught() == 0 ? null : tally.medianSeconds(),
        tally.falsePages(),
        tally.falsePagesPerWeek(),
        IntStream.range(0, marks).mapToObj(i -> buckets[i * buckets.length / marks]).toList(),
        measured.isEmpty());
  }
}
