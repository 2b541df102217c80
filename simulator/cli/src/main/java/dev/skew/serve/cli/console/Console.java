package dev.skew.serve.cli.console;

import com.google.errorprone.annotations.FormatMethod;
import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.project.FilesUsed;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.input.InputMessages;
import dev.skew.serve.job.AnsiColors;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Locale;

/**
 * The standard streams and terminal capabilities. Both output streams are unbuffered.
 *
 * @param out results
 * @param err errors and progress
 * @param colors whether {@code out} is a terminal with colors enabled
 * @param isLive whether {@code err} is a terminal, so that a line can be overwritten
 * @param isInteractive whether {@code in} is a terminal, so that a prompt is needed
 * @param columns width of the terminal on {@code out}; 0 for a file or a pipe
 */
public record Console(
    InputStream in,
    PrintStream out,
    PrintStream err,
    boolean colors,
    boolean isLive,
    boolean isInteractive,
    int columns)
    implements InputMessages {

  private static final String CLEAR_LINE = "\r\u001b[K";

  /** Overwrites the progress line, if standard error is a terminal. */
  public void live(String text) {
    if (isLive) {
      err.print(CLEAR_LINE + text);
      err.flush();
    }
  }

  /** Clears the progress line before other output. */
  public void clearLive() {
    live("");
  }

  public void println() {
    out.println();
  }

  public void println(Object line) {
    out.println(line);
  }

  @FormatMethod
  public void printf(String format, Object... arguments) {
    out.printf(Locale.ROOT, format, arguments);
  }

  @FormatMethod
  public void printfError(String format, Object... arguments) {
    err.printf(Locale.ROOT, format, arguments);
  }

  /** Prints a line after an empty one. */
  public void paragraph(String line) {
    out.println();
    out.println(line);
  }

  /** Prints the output of a shell command to the streams that it wrote to. */
  public void print(ShellAnswer answer) {
    answer.chunks().forEach(each -> (each.isError() ? err : out).print(each.text()));
  }

  public void print(Opening opening) {
    opening.lines(columns, this::paint).forEach(out::println);
  }

  /** Ends a text report with the files that it used. */
  public void print(FilesUsed files) {
    files.footer().ifPresent(line -> paragraph(paint(Paint.FAINT, line)));
  }

  public void print(Document document) {
    TerminalWriter.write(document, printer());
  }

  public void print(Block block) {
    TerminalWriter.write(block, printer());
  }

  /** Prints reports to standard output. */
  public Printer printer() {
    return new Printer(out, columns, this::paint);
  }

  /** Prints a JSON object on one line. */
  public void printJson(JsonObject.Fields fields) {
    JsonResults.print(out, fields);
  }

  @Override
  public void note(Object message) {
    err.println("note: " + message);
  }

  @Override
  public void warn(Object message) {
    err.println("warning: " + message);
  }

  public boolean isTerminal() {
    return columns > 0;
  }

  /** Makes text one line, truncated if it would wrap on the terminal. */
  public String fit(String text) {
    String line = ControlCharacters.toSpaces(text);
    return isTerminal() && line.length() > columns ? line.substring(0, columns - 1) + "…" : line;
  }

  public String paint(Paint paint, String text) {
    return colors ? AnsiColors.paint(paint, text) : text;
  }
}
