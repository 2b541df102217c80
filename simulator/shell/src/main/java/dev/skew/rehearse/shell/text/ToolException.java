package dev.skew.rehearse.shell.text;

/** Ends a tool with a message. What the tool has printed so far is kept. */
public final class ToolException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final int exitCode;

  /** The message is printed after the name of the tool. */
  public ToolException(int exitCode, String message) {
    super(message, null, false, false);
    this.exitCode = exitCode;
  }

  /** The error for a feature that the real program has. */
  public static ToolException unsupported(String feature) {
    return new ToolException(2, feature + " is not supported in this simulation");
  }

  public int exitCode() {
    return exitCode;
  }
}
