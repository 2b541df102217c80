package dev.skew.serve.job;

import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.tuning.Tuning;
import java.util.List;

/**
 * What decides the exit code of {@code skew tune} and the rules that it writes, wherever the tuning
 * ran.
 *
 * @param met whether the gate passes
 * @param advised whether a rule should be changed or added
 * @param simulated whether any run took place
 * @param editProblems why the recommendations cannot be applied to the rule files
 */
public record TuningOutcome(
    boolean met, boolean partial, boolean advised, boolean simulated, List<String> editProblems) {
  public static TuningOutcome of(TuneReport report, EditedRules edited) {
    Tuning tuning = report.tuning();
    boolean advised =
        !tuning.additions().isEmpty()
            || tuning.rules().stream().anyMatch(rule -> !rule.advice().isEmpty());
    return new TuningOutcome(
        report.isMet(), report.isPartial(), advised, tuning.runs() > 0, edited.problems());
  }
}
