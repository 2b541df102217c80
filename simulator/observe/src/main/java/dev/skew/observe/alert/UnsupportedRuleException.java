package dev.skew.observe.alert;

/** A rule that its own ruler may accept, but that cannot be evaluated here. */
final class UnsupportedRuleException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnsupportedRuleException(String reason) {
    super(reason);
  }
}
