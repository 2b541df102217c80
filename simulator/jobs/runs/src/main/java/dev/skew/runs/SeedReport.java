package dev.skew.runs;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.runs.report.RunOverview;
import dev.skew.runs.result.FinishedRun;
import dev.skew.runs.result.RunJson;
import dev.skew.runs.result.SeedOutcome;
import java.util.List;
import java.util.Optional;

/**
 * The result of one seed, with the details that its request asked for.
 *
 * @param isComplete false if the run stopped early, as it does at a violated invariant
 * @param alertWarnings the user's rules that were not tested, and pages that were not delivered
 * @param historyWarnings why the history before the run is missing or may be unrealistic
 */
public record SeedReport(
    FinishedRun run,
    boolean isComplete,
    Optional<Monitoring> telemetry,
    Optional<RunOverview> overview,
    List<String> alertWarnings,
    List<String> historyWarnings) {

  /** What the summary of a sweep needs of this seed. */
  public SeedOutcome outcome() {
    return SeedOutcome.of(run, historyWarnings);
  }

  /** Writes the line that a sweep has for this seed. */
  public void writeJson(JsonObject json) {
    RunJson.write(json, run);
  }
}
