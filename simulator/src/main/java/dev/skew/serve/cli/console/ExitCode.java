package dev.skew.serve.cli.console;

/** What the process tells whoever started it. */
public final class ExitCode {

  public static final int MET = 0;
  public static final int FAILED = 1;
  public static final int BAD_INPUT = 2;
  public static final int INTERNAL_ERROR = 3;

  private ExitCode() {}
}
