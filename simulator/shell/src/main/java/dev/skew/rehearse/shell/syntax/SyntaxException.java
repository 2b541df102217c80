package dev.skew.rehearse.shell.syntax;

/** Text that is malformed, incomplete or outside the supported subset. */
public final class SyntaxException extends Exception {

  private static final long serialVersionUID = 1L;

  private final String reason;
  private final boolean isUnfinished;

  private SyntaxException(String program, String reason, boolean isUnfinished) {
    super(program + ": " + reason);
    this.reason = reason;
    this.isUnfinished = isUnfinished;
  }

  static SyntaxException malformed(String message) {
    return new SyntaxException("bash", message, /* isUnfinished= */ false);
  }

  static SyntaxException unfinished(String message) {
    return new SyntaxException("bash", message, /* isUnfinished= */ true);
  }

  /** Text that bash might accept and this shell does not. */
  static SyntaxException refused(String message) {
    return new SyntaxException("skew", message, /* isUnfinished= */ false);
  }

  /** The message without the name of the program. */
  public String reason() {
    return reason;
  }

  /** Whether another line could complete the text. */
  public boolean isUnfinished() {
    return isUnfinished;
  }
}
