package dev.skew.rehearse.monitor;

import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.rehearse.simulation.Report.ExpectationResult;

/**
 * A qualification or override of an expectation's result.
 *
 * @param remedy what would decide an inconclusive result; otherwise empty
 */
public record Caveat(Kind kind, String reason, String remedy) {

  enum Kind {
    /** The measured value proves nothing. */
    NOT_TESTED,
    /** The expectation fails regardless of the value. */
    FAILURE,
    /** The value is right, but proves nothing if it meets the expectation. */
    INCONCLUSIVE,
    NOTE
  }

  public static Caveat notTested(String reason) {
    return new Caveat(Kind.NOT_TESTED, reason, "");
  }

  static Caveat failure(String reason) {
    return new Caveat(Kind.FAILURE, reason, "");
  }

  public static Caveat inconclusive(String reason, String remedy) {
    return new Caveat(Kind.INCONCLUSIVE, reason, remedy);
  }

  public static Caveat note(String reason) {
    return new Caveat(Kind.NOTE, reason, "");
  }

  public ExpectationResult applyTo(ExpectationResult result) {
    CheckResult changed =
        switch (kind) {
          case NOT_TESTED -> CheckResult.notTested(reason);
          case FAILURE -> CheckResult.fails(result.detail()).noting(reason);
          case INCONCLUSIVE ->
              result.met() ? CheckResult.inconclusive(reason, remedy) : result.result();
          case NOTE -> result.result().noting(reason);
        };
    return ExpectationResult.of(result.what(), changed, result.scope());
  }
}
