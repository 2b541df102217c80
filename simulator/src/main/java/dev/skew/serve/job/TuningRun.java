package dev.skew.serve.job;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.RuleSource;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.tune.advice.Tuner;
import dev.skew.rehearse.tune.advice.Tuning;
import dev.skew.rehearse.tune.report.RuleFileUpdater;
import dev.skew.serve.result.TuneReport;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.List;
import java.util.Optional;

/** Executes the runs of a tuning job in sequence; not thread-safe. */
public final class TuningRun {

  private final TuningOrder order;
  private final Tuner tuner;

  /**
   * Validates the order.
   *
   * @throws IllegalArgumentException if there is nothing to tune or a limit is exceeded
   */
  public TuningRun(TuningOrder order) {
    this.order = order;
    this.tuner = new Tuner(new Simulation(), order.setup());
  }

  public MonitoringNotes notes() {
    return order.monitoring().notes();
  }

  TuningOrder order() {
    return order;
  }

  int runs() {
    return tuner.runs();
  }

  /** Executes the next run, and returns the result after the last one. */
  Optional<Outcome> step() {
    if (tuner.step()) {
      return Optional.empty();
    }
    Tuning tuning = tuner.tuning();
    TuneReport report =
        TuneReport.of(
            order.monitoring().rules(),
            tuning,
            order.gate(),
            order.plan(),
            order.profile(),
            order.monitoring().routing().orElseGet(order.model()::routing));
    return Optional.of(
        new Outcome(
            JsonText.object(report::writeTo),
            improvedRules(tuning),
            Reproduction.of(order, tuning)));
  }

  private List<RuleSource> improvedRules(Tuning tuning) {
    List<RuleSource> sources = order.monitoring().files().sources();
    try {
      List<RuleSource> improvedRules = RuleFileUpdater.of(sources, tuning);
      return improvedRules.equals(sources) ? List.of() : improvedRules;
    } catch (BadFileException e) {
      return List.of(); // the report still lists the recommendations
    }
  }

  /**
   * The result of a tuning job.
   *
   * @param report in the format of {@code skew tune --format json}
   * @param improvedRules the rule files with the recommendations applied; empty if none could be
   *     applied
   */
  record Outcome(String report, List<RuleSource> improvedRules, List<Reproduction> reproductions) {}
}
