package dev.skew.system.etcd.etcdctl;

import dev.skew.rehearse.shell.Turn;

/** Ends a command with one of etcdctl's exit codes. */
final class CommandError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  static final int BAD_FEATURE = 4;
  static final int INTERRUPTED = 5;
  private static final int BAD_ARGUMENTS = 128;

  private final int exitCode;

  CommandError(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  static CommandError badArguments(String message) {
    return new CommandError(BAD_ARGUMENTS, message);
  }

  /** An error for a feature of the real tool that is not simulated. */
  static CommandError unsupported(String feature) {
    return new CommandError(1, "not supported in Skew: " + feature);
  }

  static void require(boolean condition, String message) {
    if (!condition) {
      throw badArguments(message);
    }
  }

  /** Go's error for a word that does not parse as a number. */
  static String notANumber(String function, String word) {
    String reason = word.matches("\\d+") ? "value out of range" : "invalid syntax";
    return "strconv.%s: parsing %s: %s".formatted(function, Fields.quoted(word), reason);
  }

  Turn turn() {
    return Turn.fail(exitCode, "Error: " + getMessage());
  }
}
