package dev.skew.serve.cli.drill;

import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads commands from typed or piped input, with a limit on line length. */
final class CommandLineReader {

  private final Reader in;

  CommandLineReader(InputStream in) {
    this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
  }

  /**
   * The next line with its continuation lines, or null at the end of input.
   *
   * @param beforeContinuation runs before each continuation line is read
   */
  @Nullable String nextCommand(String prompt, Runnable beforeContinuation) throws IOException {
    return nextCommand(text -> Shell.isUnfinished(prompt, text), beforeContinuation);
  }

  /** Reads the next command of a session that decides which lines continue. */
  @Nullable String nextCommand(Predicate<String> isUnfinished, Runnable beforeContinuation)
      throws IOException {
    String command = next();
    while (command != null && isUnfinished.test(command)) {
      beforeContinuation.run();
      String continuation = next();
      if (continuation == null) {
        return command;
      }
      command += "\n" + continuation;
    }
    return command;
  }

  /**
   * The next line without its terminator, or null at the end of input.
   *
   * @throws BadInputException if the line exceeds the size limit of a text file
   */
  @Nullable String next() throws IOException {
    int c = in.read();
    if (c < 0) {
      return null;
    }
    StringBuilder line = new StringBuilder();
    while (c >= 0 && c != '\n') {
      line.append((char) c);
      if (line.length() > InputFiles.MAX_TEXT_BYTES) {
        throw new BadInputException(
            "standard input: line exceeds %d characters".formatted(InputFiles.MAX_TEXT_BYTES));
      }
      c = in.read();
    }
    int last = line.length() - 1;
    if (last >= 0 && line.charAt(last) == '\r') {
      line.setLength(last);
    }
    return line.toString();
  }
}
