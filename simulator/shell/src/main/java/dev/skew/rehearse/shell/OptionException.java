package dev.skew.rehearse.shell;

/** A usage error. The message is complete, as the tool prints it. */
public final class OptionException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean isHelp;

  public OptionException(String message) {
    this(message, /* isHelp= */ false);
  }

  OptionException(String message, boolean isHelp) {
    super(message);
    this.isHelp = isHelp;
  }

  /** Whether the arguments request help. */
  public boolean isHelp() {
    return isHelp;
  }
}
