package dev.skew.runs;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.runs.report.RunOverview;
import dev.skew.runs.result.FinishedRun;
import dev.skew.runs.result.RunJson;
import java.util.List;
import java.util.Optional;

/**
 * The result of one seed, with the details that its request asked for.
 *
 * @param isComplete false if the run stopped early, as it does at a violated invariant
 * @param alertWarnings the user's rules that were not tested, and pages that were not delivered
 */
public record SeedReport(
    FinishedRun run,
    boolean isComplete,
    Optional<Monitoring> telemetry,
    Optional<RunOverview> overview,
    List<String> alertWarnings) {

  /** Writes the line that a sweep has for this seed. */
  public void writeJson(JsonObject json) {
    RunJson.write(json, run);
  }
}
