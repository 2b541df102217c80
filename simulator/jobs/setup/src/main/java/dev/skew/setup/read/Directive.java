package dev.skew.setup.read;

import java.util.ArrayList;
import java.util.List;

/**
 * A directive of an nginx configuration.
 *
 * @param words its name and its arguments, without quotes
 * @param line the number of lines before it in its text
 * @param block the directives between its braces
 */
record Directive(List<String> words, int line, List<Directive> block) {
  private static final int MAX_DEPTH = 40;

  String name() {
    return words.get(0);
  }

  /** Counted from 1; empty if it has fewer. */
  String argument(int index) {
    return index < words.size() ? words.get(index) : "";
  }

  /** Reads what it can, since a template need not be valid. */
  static List<Directive> parse(String text) {
    return new Parser(text.replace("\uFEFF", "").replaceAll("\r\n?", "\n")).block(0);
  }

  private static final class Parser {
    private final String text;
    private int at;
    private int line;

    Parser(String text) {
      this.text = text;
    }

    List<Directive> block(int depth) {
      List<Directive> directives = new ArrayList<>();
      List<String> words = new ArrayList<>();
      int firstLine = 0;
      while (skipSpace()) {
        char next = text.charAt(at);
        if (next != ';' && next != '{' && next != '}') {
          firstLine = words.isEmpty() ? line : firstLine;
          words.add(word());
          continue;
        }
        at++;
        if (next == '}' && depth > 0) {
          break;
        }
        List<Directive> inner = next == '{' && depth < MAX_DEPTH ? block(depth + 1) : List.of();
        if (!words.isEmpty()) {
          directives.add(new Directive(List.copyOf(words), firstLine, inner));
        }
        words.clear();
      }
      return directives;
    }

    /** Skips white space and comments. Returns false at the end of the text. */
    private boolean skipSpace() {
      boolean isComment = false;
      while (at < text.length()) {
        char next = text.charAt(at);
        isComment = next == '#' || (isComment && next != '\n');
        if (!isComment && !isSpace(next)) {
          return true;
        }
        take();
      }
      return false;
    }

    /** As in nginx, only a space, a semicolon or an opening brace ends a word without quotes. */
    private String word() {
      StringBuilder word = new StringBuilder();
      boolean isQuoted = text.charAt(at) == '"' || text.charAt(at) == '\'';
      char quote = isQuoted ? take() : ' ';
      while (at < text.length() && (isQuoted ? text.charAt(at) != quote : !endsWord())) {
        char next = take();
        word.append(next == '\\' && at < text.length() ? take() : next);
      }
      at += isQuoted ? 1 : 0;
      return word.toString();
    }

    private boolean endsWord() {
      char next = text.charAt(at);
      return isSpace(next) || next == ';' || (next == '{' && text.charAt(at - 1) != '$');
    }

    private static boolean isSpace(char character) {
      return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    private char take() {
      char next = text.charAt(at++);
      line += next == '\n' ? 1 : 0;
      return next;
    }
  }
}
