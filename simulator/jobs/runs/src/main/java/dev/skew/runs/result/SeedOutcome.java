package dev.skew.runs.result;

import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import java.util.List;

/**
 * The part of a run that a {@link SweepSummary} needs. It is small enough to keep for every seed
 * and to send between servers.
 */
public record SeedOutcome(
    long seed,
    Report.Verdict verdict,
    List<ExpectationResult> expectations,
    List<RefusedCommand> refusals,
    List<JudgedCriterion> criteria,
    List<String> assumptions,
    List<String> warnings,
    List<String> historyWarnings) {

  /** A success criterion without its figures. */
  public record JudgedCriterion(String name, String title, Judgement judgement) {}

  public boolean hasFailed() {
    return verdict == Report.Verdict.FAILED;
  }

  public static SeedOutcome of(FinishedRun run, List<String> historyWarnings) {
    Report report = run.report();
    List<JudgedCriterion> criteria =
        report.criteria().stream()
            .map(each -> new JudgedCriterion(each.name(), each.title(), each.judgement()))
            .toList();
    return new SeedOutcome(
        report.seed(),
        report.verdict(),
        report.expectations(),
        report.refusals(),
        criteria,
        report.assumptions(),
        report.warnings(),
        historyWarnings);
  }
}
