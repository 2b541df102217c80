package dev.skew.serve.cli.console;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.runs.input.BadInputException;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import java.util.function.Consumer;

/** Reads the answers that a user types in a terminal. */
public final class Prompt {
  /** A longer line is no answer. */
  private static final int MAX_ANSWER_LENGTH = 1_000;

  private final Console console;
  private final Scanner in;

  public Prompt(Console console) {
    this.console = console;
    this.in = new Scanner(console.in(), StandardCharsets.UTF_8);
  }

  /** Whether somebody sees a question, and can answer it. */
  public boolean isPossible() {
    return console.isInteractive() && console.isTerminal();
  }

  /**
   * Reads lines until one is accepted or empty.
   *
   * @param answer rejects a line with a {@link BadInputException}, whose message is shown
   */
  public void read(Consumer<String> answer) {
    while (true) {
      console.printf("> ");
      String line = in.findWithinHorizon(".*\\R?", MAX_ANSWER_LENGTH);
      if (line == null || line.isBlank()) {
        return;
      }
      try {
        answer.accept(line.strip());
        return;
      } catch (BadInputException e) {
        quote("  " + e.getMessage());
      }
    }
  }

  /** Prints a line that quotes the user's files. */
  public void quote(String line) {
    console.println(ControlCharacters.toSpaces(line));
  }
}
