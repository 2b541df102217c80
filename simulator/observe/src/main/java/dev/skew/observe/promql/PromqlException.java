package dev.skew.observe.promql;

/** Thrown when an expression cannot be parsed or evaluated. */
public abstract class PromqlException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  PromqlException(String message) {
    super(message);
  }
}
