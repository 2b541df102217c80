package dev.skew.runs.result;

import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Report;

/** A finished run with its wall time and alerts. */
public record FinishedRun(Report report, long wallNanos, AlertHistory alerts) {

  /** A run without alert evaluation. */
  public FinishedRun(Report report, long wallNanos) {
    this(report, wallNanos, AlertHistory.NONE);
  }

  public FinishedRun with(AlertHistory raised) {
    return new FinishedRun(report, wallNanos, raised);
  }

  public boolean passed() {
    return report.verdict() == Report.Verdict.PASSED;
  }
}
