package dev.skew.observe.sql;

/** A request to the engine failed. {@link QueryErrors} words it for the user. */
final class EngineException extends Exception {

  private static final long serialVersionUID = 1L;

  enum Kind {
    /** The message is DuckDB's error, usually as JSON. */
    REJECTED,
    TIME,
    MEMORY,
    /** The message is for the user. */
    OTHER
  }

  private final Kind kind;

  EngineException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  Kind kind() {
    return kind;
  }
}
