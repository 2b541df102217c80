package dev.skew.map.schedule;

import dev.skew.map.plan.TuningSetup;
import dev.skew.map.trial.Experiment;
import dev.skew.map.trial.Note;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TrialRunner;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.rule.Lookback;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The experiments of a tuning, each with the history that the rules need.
 *
 * @param notes what was added, and for which rules
 */
public record AddedHistory(List<Experiment> experiments, List<Note> notes) {

  public static AddedHistory to(TuningSetup setup) {
    List<Experiment> experiments = new ArrayList<>();
    List<Note> notes = new ArrayList<>();
    for (Experiment each : setup.experiments()) {
      Scenario scenario = each.scenario();
      Predicate<Rule.Alerting> isTested =
          rule -> setup.untested(rule).isEmpty() && !setup.isLeftOut(rule, scenario, false);
      List<Lookback> unfilled =
          Stream.concat(Stream.of(setup.ruleSet()), setup.old().stream())
              .flatMap(rules -> Lookback.unfilled(rules.groups(), isTested, scenario).stream())
              .distinct()
              .sorted(Comparator.comparingLong(Lookback::millis).reversed())
              .toList();
      Scenario filled =
          unfilled.isEmpty()
              ? scenario
              : scenario.withHistory(Lookback.historyFor(unfilled.get(0).millis()));
      experiments.add(new Experiment(filled, each.faults(), each.rotates(), each.story()));

      if (!filled.history().isZero()) {
        String text =
            "%s: runs start with %s of healthy history%s"
                .formatted(
                    scenario.name(),
                    Durations.format(filled.history().toMillis()),
                    filled.history().equals(scenario.history())
                        ? ""
                        : ", added for " + Lookback.describe(unfilled));
        notes.add(new Note(text, /* isCaveat= */ false));
      }
      Lookback.warning(setup.ruleSet().groups(), isTested, filled)
          .ifPresent(warning -> notes.add(Note.caveat(scenario.name() + ": " + warning)));
    }
    return new AddedHistory(List.copyOf(experiments), List.copyOf(notes));
  }

  /** The notes, and any doubts about the history of the first seed. */
  public List<Note> notesWithWarnings(List<TrialOutcome> outcomes, TrialRunner runner) {
    List<Note> all = new ArrayList<>(notes);
    for (Experiment each : experiments) {
      outcomes.stream()
          .filter(outcome -> outcome.isIdle() && outcome.scenario().equals(each.scenario().name()))
          .map(outcome -> outcome.trial().orElseThrow())
          .min(Comparator.comparing(TuningTrial::isHeldOut).thenComparing(TuningTrial::seed))
          .map(runner::historyWarnings)
          .orElse(List.of())
          .forEach(warning -> all.add(Note.caveat(each.scenario().name() + ": " + warning)));
    }
    return all;
  }
}
