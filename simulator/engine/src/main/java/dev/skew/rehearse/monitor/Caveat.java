package dev.skew.rehearse.monitor;

import dev.skew.rehearse.simulation.Report.ExpectationResult;

/** A qualification or override of an expectation's result. */
public record Caveat(Kind kind, String reason) {

  enum Kind {
    /** The measured value proves nothing. */
    NOT_TESTED,
    /** The expectation fails regardless of the value. */
    FAILURE,
    NOTE
  }

  public static Caveat notTested(String reason) {
    return new Caveat(Kind.NOT_TESTED, reason);
  }

  static Caveat failure(String reason) {
    return new Caveat(Kind.FAILURE, reason);
  }

  static Caveat note(String reason) {
    return new Caveat(Kind.NOTE, reason);
  }

  public ExpectationResult applyTo(ExpectationResult result) {
    return kind == Kind.NOT_TESTED
        ? ExpectationResult.notTested(result.what(), reason, result.scope())
        : new ExpectationResult(
            result.what(),
            result.met() && kind == Kind.NOTE,
            result.detail() + "; " + reason,
            result.scope());
  }
}
