package dev.skew.rehearse.shell;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Unwinds running commands up to the construct that handles its kind. */
public final class Jump extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public static final int INTERRUPTED = 130;
  public static final int BROKEN_PIPE = 141;

  /** The construct to exit. */
  public enum Kind {
    /** Loops; the number counts them. */
    BREAK,
    CONTINUE,
    /** A function or sourced file. */
    RETURN,
    /** The simple command. */
    FAILURE,
    /** The shell or subshell. */
    EXIT,
    /** A subshell, or the line of an interactive shell. */
    ABORT,
    /** The command of a {@code timeout}. */
    TIMEOUT,
    /** The whole line, for Ctrl-C or a limit. */
    STOP
  }

  public final Kind kind;

  /** An exit status, or a number of loops. */
  public final int number;

  /** The text for standard error; may be empty. */
  public final String errorText;

  public Jump(Kind kind, int number, String errorText) {
    super(kind + " " + errorText, null, false, false);
    this.kind = kind;
    this.number = number;
    this.errorText = errorText;
  }

  public Jump(Kind kind, int number) {
    this(kind, number, "");
  }

  public static Jump failure(int status, String errorText) {
    return new Jump(Kind.FAILURE, status, errorText);
  }

  /** The failure for a usage error. A request for help shows the page that the manual has. */
  public static Jump usage(
      Options options, OptionException error, Function<String, Optional<String>> manual) {
    Optional<String> help = error.isHelp() ? manual.apply(options.tool) : Optional.empty();
    return failure(options.settings.exitCode(), help.orElse(String.valueOf(error.getMessage())));
  }

  public static Jump abort(String errorText) {
    return new Jump(Kind.ABORT, 1, errorText);
  }

  public static Jump limit(String errorText) {
    return new Jump(Kind.STOP, 1, "skew: " + errorText);
  }

  /** Rethrows the jump unless it is of one of these kinds. */
  public Jump only(Kind... kinds) {
    if (!List.of(kinds).contains(kind)) {
      throw this;
    }
    return this;
  }

  public static Jump tooMuchOutput() {
    return limit("output limit of 4 MB exceeded; filter with head, tail or grep");
  }
}
