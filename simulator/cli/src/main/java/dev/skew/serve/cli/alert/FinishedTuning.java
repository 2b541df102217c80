package dev.skew.serve.cli.alert;

import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.template.ChartValues;
import dev.skew.observe.alert.RuleSource;
import dev.skew.serve.job.TuningOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The results of a tuning that has run in this process or on a server. */
interface FinishedTuning {
  TuningOutcome outcome();

  /** Prints the report in the requested format. */
  void print();

  String html();

  /** All rule files with the recommendations applied; empty if none has changed. */
  List<RuleSource> editedRules();

  /** The new text of each value of a chart that changes, by its name. */
  Map<String, String> changedValues(ChartValues chart);

  /**
   * Writes the files of {@code --export}.
   *
   * @param written the result of {@code --write}
   */
  void export(TuneExport target, Optional<RuleFiles> written);
}
