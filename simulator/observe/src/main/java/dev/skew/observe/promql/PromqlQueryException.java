package dev.skew.observe.promql;

/** Thrown when a valid expression fails during evaluation. */
public class PromqlQueryException extends PromqlException {

  private static final long serialVersionUID = 1L;

  protected PromqlQueryException(String message) {
    super(message);
  }
}
