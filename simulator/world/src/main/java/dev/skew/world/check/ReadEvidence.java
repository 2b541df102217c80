package dev.skew.world.check;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.Optional;

/**
 * Notices whether any operation that is checked for linearizability has observed a value. Blind
 * writes fit every order, so they alone are no evidence.
 */
final class ReadEvidence implements Checker {

  private final CheckOptions options;
  private boolean hasOperations;
  private boolean hasSkippedReads;
  private boolean hasObservations;

  ReadEvidence(CheckOptions options) {
    this.options = options;
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    hasOperations = true;
    if (completion.outcome() != Outcome.OK) {
      return;
    }
    Operation operation = invocation.operation();
    if (operation instanceof Operation.Get get && !options.linearizes(get.consistency())) {
      hasSkippedReads = true;
    } else if (operation instanceof Operation.Get || operation instanceof Operation.CompareAndSet) {
      hasObservations = true;
    }
  }

  /** Why the history so far proves nothing; empty if it has evidence, or no operation at all. */
  private Optional<String> lack() {
    if (hasObservations || !hasOperations) {
      return Optional.empty();
    }
    return Optional.of(
        hasSkippedReads
            ? "the store promises it for none of these reads; add linearizable reads to a workload"
            : "no read was answered, and writes alone prove nothing; add reads to a workload");
  }

  /** A report that has passed without evidence becomes undecided. */
  CheckReport qualify(CheckReport report) {
    return lack()
        .filter(reason -> report.verdict() == Verdict.PASSED)
        .map(
            reason ->
                new CheckReport(
                    report.checker(),
                    Verdict.UNDECIDED,
                    report.checked(),
                    report.violationCount(),
                    report.violations(),
                    report.measures(),
                    reason))
        .orElse(report);
  }
}
