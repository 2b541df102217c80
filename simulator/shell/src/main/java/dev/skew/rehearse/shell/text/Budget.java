package dev.skew.rehearse.shell.text;

/** Limits the work of one command. It counts steps, not time, so the limit is deterministic. */
public final class Budget {

  /** The maximum length of an output or of a value that a program builds. */
  public static final int MAX_LENGTH = 2_000_000;

  private static final long MAX_STEPS = 5_000_000;
  private static final int CHARACTERS_PER_STEP = 16;

  /** A line of the shell can afford a few commands that use their whole budget. */
  private static final int STEPS_PER_SHELL_STEP = 200;

  private long steps;

  /** The work so far, in the steps of a shell line. */
  long shellSteps() {
    return Math.min(steps, MAX_STEPS) / STEPS_PER_SHELL_STEP;
  }

  public void spend(long count) {
    steps += count;
    if (steps > MAX_STEPS) {
      throw new ToolException(
          2, "stopped after " + MAX_STEPS + " steps; check for an endless loop or use less input");
    }
  }

  /** Accounts for scanning or copying text. */
  public void scan(long characters) {
    spend(1 + characters / CHARACTERS_PER_STEP);
  }

  /** Accounts for a value that is about to be built. */
  public void allocate(long length) {
    requireLength(length);
    scan(length);
  }

  public static void requireLength(long length) {
    if (length > MAX_LENGTH) {
      throw new ToolException(
          2, "stopped: output and values are limited to " + MAX_LENGTH + " characters");
    }
  }
}
