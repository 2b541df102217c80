package dev.skew.observe.alert;

/** Thrown when a rule evaluation fails, which affects only the rule's health. */
final class RuleException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  RuleException(String reason) {
    super(reason, null, false, false);
  }
}
