package dev.skew.runs.result;

/** Writes run results in one output format. */
public interface ResultWriter {

  void writeSingle(FinishedRun run);

  /** Writes one run of a sweep; runs arrive in seed order. */
  void writeSweepRun(FinishedRun run);

  /** Writes the summary of a sweep, which may have stopped early. */
  void writeSummary(SweepSummary summary);
}
