package dev.skew.rehearse.simulation;

import static dev.skew.kernel.Checks.check;

/**
 * The result of any check: an expectation, an invariant, a step, a wait, a criterion or a gate. It
 * holds or fails with what was observed, or is undecided with a reason and a remedy. It cannot hold
 * without an observation.
 *
 * @param observations how many operations, samples or events show that it holds; otherwise 0
 * @param detail what was observed, or why it is undecided
 * @param remedy what would decide it, as a clause in the imperative; empty if it is decided
 */
public record CheckResult(Status status, long observations, String detail, String remedy) {

  /** Whether a check holds, fails or is undecided, and in that case why. */
  public enum Status {
    HOLDS,
    FAILS,
    /** The run stopped before the result was certain. */
    CUT_SHORT,
    /** The series or rules that it reads cannot reflect the system. */
    NOT_TESTED,
    /** The run had nothing to observe for it, or too little. */
    INCONCLUSIVE
  }

  public CheckResult {
    boolean isDecided = status == Status.HOLDS || status == Status.FAILS;
    check(!detail.isBlank(), "a result that %s must say why", status);
    check(
        (status == Status.HOLDS) == (observations > 0),
        "%s after %d observations",
        status,
        observations);
    check(isDecided == remedy.isBlank(), "%s with the remedy '%s'", status, remedy);
  }

  /**
   * A comparison of what was observed. If that is nothing, it is inconclusive instead of holding.
   */
  public static CheckResult of(boolean holds, long observations, String observed) {
    if (!holds) {
      return fails(observed);
    }
    return observations > 0
        ? new CheckResult(Status.HOLDS, observations, observed, "")
        : inconclusive("nothing was observed", "give it something to measure, or remove it");
  }

  public static CheckResult fails(String observed) {
    return new CheckResult(Status.FAILS, 0, observed, "");
  }

  public static CheckResult cutShort(String reason) {
    return new CheckResult(Status.CUT_SHORT, 0, reason, "run the scenario to its end");
  }

  public static CheckResult notTested(String reason, String remedy) {
    return new CheckResult(Status.NOT_TESTED, 0, reason, remedy);
  }

  /** The result of a check whose rule or query cannot reflect the system. */
  public static CheckResult notTested(String reason) {
    return notTested(reason, "correct the rule or the query, or add what it reads to the scenario");
  }

  public static CheckResult inconclusive(String reason, String remedy) {
    return new CheckResult(Status.INCONCLUSIVE, 0, reason, remedy);
  }

  public boolean holds() {
    return status == Status.HOLDS;
  }

  public boolean fails() {
    return status == Status.FAILS;
  }

  /** The same result, described in other words. */
  public CheckResult withDetail(String other) {
    return new CheckResult(status, observations, other, remedy);
  }

  /** The same result with a remark after its detail. */
  public CheckResult noting(String remark) {
    return withDetail(detail + "; " + remark);
  }

  /** The detail, followed by the remedy if there is one. */
  public String describe() {
    return remedy.isEmpty() ? detail : detail + "; " + remedy;
  }
}
