package dev.skew.observe.promql;

/** Thrown when a query exceeds its deadline. */
public final class PromqlTimeoutException extends PromqlException {

  private static final long serialVersionUID = 1L;

  PromqlTimeoutException() {
    super("query timed out in expression evaluation");
  }
}
