package dev.skew.rehearse.runbook;

/** Thrown if a condition cannot be evaluated in this run. */
final class ConditionException extends Exception {

  private static final long serialVersionUID = 1;

  ConditionException(String reason) {
    super(reason);
  }
}
