package dev.skew.serve.incident;

import java.util.List;

/** A request about an incident that cannot be carried out. The message is for the user. */
public final class IncidentException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public enum Kind {
    INVALID,
    UNKNOWN,
    CONFLICT,
    BUSY
  }

  private final Kind kind;
  private final transient List<String> problems;

  IncidentException(Kind kind, String message) {
    this(kind, message, List.of());
  }

  IncidentException(Kind kind, String message, List<?> problems) {
    super(message, null, false, false);
    this.kind = kind;
    this.problems = problems.stream().map(Object::toString).toList();
  }

  public Kind kind() {
    return kind;
  }

  /** The errors in a file, each with its position. */
  public List<String> problems() {
    return problems;
  }
}
