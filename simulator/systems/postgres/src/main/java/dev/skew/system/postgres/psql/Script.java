package dev.skew.system.postgres.psql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Splits psql's input into statements and backslash commands, and substitutes its variables. */
final class Script {

  enum Kind {
    /** SQL up to and including a semicolon. */
    STATEMENT,
    /** SQL that a command or the end of the input interrupts. */
    FRAGMENT,
    COMMAND
  }

  /**
   * A part of the input.
   *
   * @param line where it ends, from 1
   */
  record Item(Kind kind, String text, int line) {}

  private final String text;
  private final List<Item> items = new ArrayList<>();
  private int line = 1;
  private int counted;

  private Script(String text) {
    this.text = text;
  }

  static List<Item> split(String text) {
    Script script = new Script(text);
    int start = -1;
    int end = 0;
    int depth = 0;
    for (Token token : Lexer.tokens(text)) {
      if (token.kind() == Token.Kind.COMMAND) {
        script.add(Kind.FRAGMENT, start, end);
        script.add(Kind.COMMAND, token.start(), token.end());
        start = -1;
        continue;
      }
      depth = Math.max(0, depth + depthChange(token));
      start = start < 0 ? token.start() : start;
      end = token.end();
      if (token.is(";") && depth == 0) {
        script.add(Kind.STATEMENT, start, end);
        start = -1;
      }
    }
    script.add(Kind.FRAGMENT, start, end);
    return script.items;
  }

  private static int depthChange(Token token) {
    if (token.is("(")) {
      return 1;
    }
    return token.is(")") ? -1 : 0;
  }

  private void add(Kind kind, int start, int end) {
    if (start >= 0) {
      for (; counted < end - 1; counted++) {
        line += text.charAt(counted) == '\n' ? 1 : 0;
      }
      items.add(new Item(kind, text.substring(start, end).strip(), line));
    }
  }

  /** The sign in the prompt for what an unfinished statement lacks. */
  static String state(String buffer) {
    int depth = 0;
    for (Token token : Lexer.tokens(buffer)) {
      if (token.kind() == Token.Kind.UNTERMINATED) {
        return token.text().replaceFirst("^[eE/]", "").substring(0, 1);
      }
      depth = Math.max(0, depth + depthChange(token));
    }
    if (buffer.isEmpty()) {
      return "=";
    }
    return depth > 0 ? "(" : "-";
  }

  /** Replaces {@code :name}, {@code :'name'} and {@code :"name"} where the variable is set. */
  static String interpolate(String text, Map<String, String> variables) {
    StringBuilder out = new StringBuilder();
    int copied = 0;
    List<Token> tokens = Lexer.tokens(text);
    for (int i = 1; i < tokens.size(); i++) {
      Token colon = tokens.get(i - 1);
      Token name = tokens.get(i);
      boolean isBare = name.kind() == Token.Kind.WORD;
      String value = variables.get(isBare ? name.text() : name.value());
      if (value != null && colon.is(":") && colon.end() == name.start()) {
        String quote = isBare ? "" : name.text().substring(0, 1);
        out.append(text, copied, colon.start());
        out.append(isBare ? value : quote + value.replace(quote, quote + quote) + quote);
        copied = name.end();
        Statement.checkLength(out);
      }
    }
    return out.append(text, copied, text.length()).toString();
  }
}
