package dev.skew.serve.job;

import dev.skew.alerts.ledger.ConflictCounter;
import dev.skew.alerts.ledger.ConflictCounts;
import dev.skew.kernel.text.JsonText;
import dev.skew.runs.SeedReport;
import dev.skew.runs.result.FinishedRun;
import dev.skew.runs.result.SeedOutcome;
import dev.skew.serve.sandbox.PeerMessage;
import org.jspecify.annotations.Nullable;

/**
 * The result of one seed, as a worker sends it to its sweep.
 *
 * @param json the output of {@code skew run --format json}, with its line break
 * @param toll the outcomes of conflicting writes; null if an invariant violation stopped the run
 */
public record SeedRun(SeedOutcome outcome, String json, @Nullable ConflictCounts toll)
    implements PeerMessage {

  static SeedRun of(SeedReport report, ConflictCounter conflicts) {
    FinishedRun run = report.run();
    return new SeedRun(
        report.outcome(),
        JsonText.object(report::writeJson) + "\n",
        report.isComplete() ? conflicts.counts(run.report()) : null);
  }
}
