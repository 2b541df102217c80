package dev.skew.serve.cli.console;

/** The exit codes of the process. */
public final class ExitCode {

  public static final int MET = 0;
  public static final int FAILED = 1;
  public static final int BAD_INPUT = 2;
  public static final int INTERNAL_ERROR = 3;

  /** As a shell reports a process that Ctrl-C has ended. */
  public static final int INTERRUPTED = 130;

  private ExitCode() {}
}
