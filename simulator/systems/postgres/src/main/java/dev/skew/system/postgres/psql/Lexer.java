package dev.skew.system.postgres.psql;

import dev.skew.system.postgres.psql.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Splits text into tokens by PostgreSQL's lexical rules, without spaces and comments. */
final class Lexer {

  private final String text;
  private int at;

  private Lexer(String text) {
    this.text = text;
  }

  static List<Token> tokens(String text) {
    Lexer lexer = new Lexer(text);
    List<Token> tokens = new ArrayList<>();
    while (lexer.at < text.length()) {
      int start = lexer.at;
      Kind kind = lexer.next();
      if (kind != null) {
        tokens.add(new Token(kind, text.substring(start, lexer.at), start));
      }
    }
    return tokens;
  }

  /** Advances past one token, or returns null after a space or comment. */
  private @Nullable Kind next() {
    char first = text.charAt(at);
    if (Character.isWhitespace(first) || first == '\uFEFF') {
      at++;
      return null;
    }
    if (skip("--")) {
      skipWhile(each -> each != '\n');
      return null;
    }
    if (skip("/*")) {
      return comment();
    }
    if (skip("e'") || skip("E'") || skip("'")) {
      return quoted('\'', first != '\'', Kind.STRING);
    }
    if (skip("\"")) {
      return quoted('"', /* hasEscapes= */ false, Kind.QUOTED);
    }
    if (skip("\\")) {
      return command();
    }
    if (Character.isDigit(first)) {
      skipWhile(each -> Character.isDigit(each) || each == '.');
      return Kind.NUMBER;
    }
    if (isWordPart(first)) {
      skipWhile(each -> isWordPart(each) || each == '$');
      return Kind.WORD;
    }
    at += text.startsWith("::", at) ? 2 : 1;
    return first == '$' ? dollarQuoted() : Kind.SYMBOL;
  }

  private static boolean isWordPart(int character) {
    return Character.isLetterOrDigit(character) || character == '_' || character > 127;
  }

  private @Nullable Kind comment() {
    for (int depth = 1; at < text.length(); ) {
      if (skip("/*")) {
        depth++;
      } else if (!skip("*/")) {
        at++;
      } else if (--depth == 0) {
        return null;
      }
    }
    return Kind.UNTERMINATED;
  }

  private Kind quoted(char quote, boolean hasEscapes, Kind kind) {
    while (at < text.length()) {
      char next = text.charAt(at++);
      if (hasEscapes && next == '\\') {
        at = Math.min(at + 1, text.length());
      } else if (next == quote && !skip(String.valueOf(quote))) {
        return kind;
      }
    }
    return Kind.UNTERMINATED;
  }

  private Kind dollarQuoted() {
    int start = at - 1;
    skipWhile(Lexer::isWordPart);
    if (!skip("$")) {
      return Kind.SYMBOL;
    }
    String tag = text.substring(start, at);
    int close = text.indexOf(tag, at);
    at = close < 0 ? text.length() : close + tag.length();
    return close < 0 ? Kind.UNTERMINATED : Kind.STRING;
  }

  /** A command ends with its line or at the next unquoted backslash. */
  private Kind command() {
    if (skip("\\")) {
      return Kind.COMMAND;
    }
    for (boolean isQuoted = false; at < text.length() && text.charAt(at) != '\n'; at++) {
      isQuoted ^= text.charAt(at) == '\'';
      if (!isQuoted && text.charAt(at) == '\\') {
        break;
      }
    }
    return Kind.COMMAND;
  }

  private boolean skip(String prefix) {
    boolean isNext = text.startsWith(prefix, at);
    at += isNext ? prefix.length() : 0;
    return isNext;
  }

  private void skipWhile(IntPredicate test) {
    while (at < text.length() && test.test(text.charAt(at))) {
      at++;
    }
  }
}
