package dev.skew.serve.cli.alert;

import dev.skew.alerts.report.TuneDocument;
import dev.skew.alerts.report.TuneReport;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.template.ChartValues;
import dev.skew.observe.alert.RuleSource;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.job.EditedRules;
import dev.skew.serve.job.TuningOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A tuning that has run in this process. */
final class LocalTuning implements FinishedTuning {
  private final TuneReport report;
  private final RuleFiles rules;
  private final EditedRules edited;
  private final TuneOutputs outputs;
  private final SimulationRunner runner;
  private final Console console;

  LocalTuning(
      TuneReport report,
      RuleFiles rules,
      TuneOutputs outputs,
      SimulationRunner runner,
      Console console) {
    this.report = report;
    this.rules = rules;
    this.edited =
        outputs.writesRules() ? EditedRules.of(rules.sources(), report) : EditedRules.NONE;
    this.outputs = outputs;
    this.runner = runner;
    this.console = console;
  }

  TuneReport report() {
    return report;
  }

  @Override
  public TuningOutcome outcome() {
    return TuningOutcome.of(report, edited);
  }

  @Override
  public void print() {
    outputs
        .format()
        .write(
            new TuneDocument(report, outputs.isDetailed(), outputs.writesRules()),
            console.printer());
  }

  @Override
  public String html() {
    return report.html(outputs.writesRules());
  }

  @Override
  public List<RuleSource> editedRules() {
    return edited.files();
  }

  @Override
  public Map<String, String> changedValues(ChartValues chart) {
    return report.changes().writtenValues(chart);
  }

  @Override
  public void export(TuneExport target, Optional<RuleFiles> written) {
    target.write(report, rules, written, runner, console);
  }
}
