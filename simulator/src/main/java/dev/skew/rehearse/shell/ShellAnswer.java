package dev.skew.rehearse.shell;

/**
 * What a line printed.
 *
 * @param out what goes into a pipe; lines end with a line feed
 * @param err complaints, which do not
 * @param exitCode 0 for success
 */
public record ShellAnswer(String out, String err, int exitCode) {

  static final ShellAnswer NOTHING = new ShellAnswer("", "", 0);

  /** Success, with these lines. */
  public static ShellAnswer of(String out) {
    return new ShellAnswer(ended(out), "", 0);
  }

  public static ShellAnswer failure(int exitCode, String err) {
    return new ShellAnswer("", ended(err), exitCode);
  }

  /** What a terminal shows. */
  public String text() {
    return err + out;
  }

  /** Advice, which does not go into a pipe either. */
  ShellAnswer withHints(String hints) {
    return new ShellAnswer(out, hints, exitCode);
  }

  public ShellAnswer withExitCode(int code) {
    return new ShellAnswer(out, err, code);
  }

  /** One after the other; the exit code is the later one's. */
  ShellAnswer then(ShellAnswer next) {
    return new ShellAnswer(out + next.out, err + next.err, next.exitCode);
  }

  private static String ended(String text) {
    return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
  }
}
