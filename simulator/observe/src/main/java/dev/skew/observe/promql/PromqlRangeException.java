package dev.skew.observe.promql;

/** Thrown for a range query with invalid parameters. */
public final class PromqlRangeException extends PromqlException {

  private static final long serialVersionUID = 1L;

  private final String parameter;

  PromqlRangeException(String parameter, String message) {
    super(message);
    this.parameter = parameter;
  }

  /** Returns the invalid HTTP API parameter; empty if a combination is invalid. */
  public String parameter() {
    return parameter;
  }
}
