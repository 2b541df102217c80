package dev.skew.alerts;

import dev.skew.alerts.report.HistoryPreview;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.MapPreview;
import dev.skew.map.trial.TuningTrial;
import java.util.List;

/** Follows the runs of a tuning. It is called on the thread that runs the job. */
public interface TuneListener {

  TuneListener NONE = new TuneListener() {};

  /** The version of the system that is being simulated. An earlier one runs last. */
  enum Version {
    CURRENT,
    EARLIER
  }

  /**
   * The state of one version's runs.
   *
   * @param runs their number; on a team's own system, an estimate that outcomes correct
   * @param gaps the failures that are known to page nobody, in the order in which they were found
   */
  record Progress(Version version, int runs, int done, List<Failure> gaps) {}

  /** Called before the first run, if there are both a history and runs. */
  default void onHistory(HistoryPreview results) {}

  default void onStart(Progress progress) {}

  default void onRun(TuningTrial finished, Progress progress) {}

  /** Called when a coverage map has finished a stage, and continues with the next. */
  default void onStage(MapPreview results) {}
}
