package dev.skew.observe.sql;

/** A failed request to the engine. {@link QueryErrors} converts it to a message for the user. */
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
