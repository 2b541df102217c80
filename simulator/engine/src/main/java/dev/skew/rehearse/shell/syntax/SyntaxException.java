package dev.skew.rehearse.shell.syntax;

/** Text that is malformed, incomplete or outside the supported subset. */
public final class SyntaxException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean isUnfinished;

  private SyntaxException(String message, boolean isUnfinished) {
    super(message);
    this.isUnfinished = isUnfinished;
  }

  static SyntaxException malformed(String message) {
    return new SyntaxException("bash: " + message, false);
  }

  static SyntaxException unfinished(String message) {
    return new SyntaxException("bash: " + message, true);
  }

  /** Text that bash might accept and this shell does not. */
  static SyntaxException refused(String message) {
    return new SyntaxException("skew: " + message, false);
  }

  /** Whether another line could complete the text. */
  public boolean isUnfinished() {
    return isUnfinished;
  }
}
