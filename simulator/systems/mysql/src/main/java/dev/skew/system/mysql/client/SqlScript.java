package dev.skew.system.mysql.client;

import java.util.ArrayList;
import java.util.List;

/** Splits input into statements as the MySQL client does, and drops comments. */
final class SqlScript {

  /**
   * One statement, without its terminator.
   *
   * @param line the line on which it begins, from 1
   * @param isVertical whether it ends with {@code \G}
   */
  record Statement(String text, int line, boolean isVertical) {}

  private final String input;
  private final List<Statement> statements = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private int at;
  private int line = 1;
  private int firstLine;

  private SqlScript(String input) {
    this.input = input;
  }

  static List<Statement> split(String input) {
    SqlScript script = new SqlScript(input);
    while (script.at < input.length()) {
      script.step();
    }
    script.end(/* isVertical= */ false, 0);
    return script.statements;
  }

  private void step() {
    char next = input.charAt(at);
    if (next == ';') {
      end(/* isVertical= */ false, 1);
    } else if (input.startsWith("\\G", at) || input.startsWith("\\g", at)) {
      end(input.charAt(at + 1) == 'G', 2);
    } else if (next == '#' || input.startsWith("-- ", at) || input.startsWith("--\n", at)) {
      skipPast("\n");
    } else if (input.startsWith("/*", at)) {
      skipPast("*/");
    } else {
      if (firstLine == 0 && !Character.isWhitespace(next)) {
        firstLine = line;
      }
      int end = "'\"`".indexOf(next) < 0 ? at + 1 : endOfQuote(input, at);
      text.append(input, at, end);
      moveTo(end);
    }
  }

  /** The position after the quoted text that begins at a position, or the end of the input. */
  static int endOfQuote(String input, int start) {
    int end = start + 1;
    while (end < input.length() && input.charAt(end) != input.charAt(start)) {
      end += input.charAt(end) == '\\' ? 2 : 1;
    }
    return Math.min(end + 1, input.length());
  }

  /** Splits at the commas that are outside quotes and parentheses. */
  static List<String> items(String list) {
    List<String> items = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i < list.length(); ) {
      char next = list.charAt(i);
      if (next == '(') {
        depth++;
      } else if (next == ')') {
        depth--;
      }
      if (next == ',' && depth == 0) {
        items.add(list.substring(start, i).strip());
        start = i + 1;
      }
      i = "'\"`".indexOf(next) < 0 ? i + 1 : endOfQuote(list, i);
    }
    items.add(list.substring(start).strip());
    return items;
  }

  /** A word or a string literal, without its quotes. */
  static String unquote(String word) {
    boolean isQuoted =
        word.length() > 1
            && "'\"`".indexOf(word.charAt(0)) >= 0
            && word.endsWith(word.substring(0, 1));
    return isQuoted ? word.substring(1, word.length() - 1).replace("\\n", "\n") : word;
  }

  private void skipPast(String closing) {
    int found = input.indexOf(closing, at + 1);
    text.append(' ');
    moveTo(found < 0 ? input.length() : found + closing.length());
  }

  private void moveTo(int end) {
    while (at < end) {
      line += input.charAt(at++) == '\n' ? 1 : 0;
    }
  }

  private void end(boolean isVertical, int terminatorLength) {
    if (firstLine > 0) {
      statements.add(new Statement(text.toString().strip(), firstLine, isVertical));
    }
    text.setLength(0);
    firstLine = 0;
    at += terminatorLength;
  }
}
