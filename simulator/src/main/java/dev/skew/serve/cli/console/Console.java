package dev.skew.serve.cli.console;

import dev.skew.kernel.text.JsonText;
import java.io.InputStream;
import java.io.PrintStream;

/**
 * Where answers, and words about them, go. Both output streams are unbuffered.
 *
 * @param in what is typed, or piped in
 * @param out answers
 * @param err everything else: problems, progress
 * @param colours whether a person looks at {@code out} and wants colours
 * @param isLive whether a person looks at {@code err}, so that a line may be written over
 * @param isTyped whether a person types what {@code in} gives, and waits for a prompt
 * @param columns width of the terminal on {@code out}; 0 for a file or a pipe
 */
public record Console(
    InputStream in,
    PrintStream out,
    PrintStream err,
    boolean colours,
    boolean isLive,
    boolean isTyped,
    int columns) {

  private static final String CLEAR_LINE = "\r\u001b[K";

  /** Writes a line over the one before it, where somebody watches. */
  public void live(String text) {
    if (isLive) {
      err.print(CLEAR_LINE + text);
      err.flush();
    }
  }

  /** Takes the live line away before something else is written. */
  public void clearLive() {
    live("");
  }

  /** Prints a JSON object on one line. */
  public void printJson(JsonText.Content fields) {
    JsonResults.print(out, json -> JsonText.object(json, fields));
  }

  public void note(Object message) {
    err.println("note: " + message);
  }

  public void warn(Object message) {
    err.println("warning: " + message);
  }

  public boolean isTerminal() {
    return columns > 0;
  }

  /** Makes text one line, truncated if it would wrap on the terminal. */
  public String fit(String text) {
    String line = printable(text);
    return isTerminal() && line.length() > columns ? line.substring(0, columns - 1) + "…" : line;
  }

  /** Replaces control characters, with which a file could send commands to the terminal. */
  public static String printable(String text) {
    return text.replaceAll("\\p{Cc}", " ");
  }

  public String paint(Paint paint, String text) {
    return colours ? "\u001b[" + paint.code + "m" + text + "\u001b[0m" : text;
  }

  /** Colours that can be told apart on dark and on light ground. */
  public enum Paint {
    GOOD("32"),
    BAD("31"),
    WORST("1;31"),
    FAINT("2"),
    STRONG("1");

    private final String code;

    Paint(String code) {
      this.code = code;
    }
  }
}
