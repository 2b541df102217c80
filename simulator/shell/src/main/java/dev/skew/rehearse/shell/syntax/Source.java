package dev.skew.rehearse.shell.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A position in the text of a script. */
final class Source {

  private static final int MAX_DEPTH = 60;
  private static final String METACHARACTERS = " \t\n;&|<>()";
  private static final Pattern OPERATOR = Pattern.compile(";;|&&|\\|\\||>>|[;&|<>()]");

  final String text;
  final List<HereDocument> pending = new ArrayList<>();

  /** The literal names of the commands that are run, and of the functions that are defined. */
  final List<String> called = new ArrayList<>();

  final List<String> defined = new ArrayList<>();
  int at;
  private int depth;

  Source(String text) {
    this.text = text;
  }

  /** A text within this one, such as that between backticks. */
  Source inner(String part) {
    Source inner = new Source(part);
    inner.depth = depth;
    return inner;
  }

  void descend() throws SyntaxException {
    if (++depth > MAX_DEPTH) {
      throw SyntaxException.refused("commands can be nested " + MAX_DEPTH + " deep");
    }
  }

  void ascend() {
    depth--;
  }

  boolean isAtEnd() {
    return at >= text.length();
  }

  /** The next character, or NUL at the end. */
  char peek() {
    return isAtEnd() ? 0 : text.charAt(at);
  }

  boolean sees(String expected) {
    return text.startsWith(expected, at);
  }

  boolean sees(Pattern pattern) {
    return pattern.matcher(text).region(at, text.length()).lookingAt();
  }

  boolean take(String expected) {
    boolean isPresent = sees(expected);
    at += isPresent ? expected.length() : 0;
    return isPresent;
  }

  /** Consumes and returns a match, or the empty text. */
  String take(Pattern pattern) {
    Matcher matcher = pattern.matcher(text).region(at, text.length());
    if (!matcher.lookingAt()) {
      return "";
    }
    at = matcher.end();
    return matcher.group();
  }

  static boolean isMetacharacter(int c) {
    return METACHARACTERS.indexOf(c) >= 0;
  }

  boolean seesWord() {
    return !isAtEnd() && (!isMetacharacter(peek()) || sees("<("));
  }

  /** The text up to the next metacharacter, which may be a reserved word. */
  String token() {
    int end = at;
    while (end < text.length() && !isMetacharacter(text.charAt(end))) {
      end++;
    }
    return text.substring(at, end);
  }

  boolean takeKeyword(String keyword) {
    skipBlanks();
    return token().equals(keyword) && take(keyword);
  }

  void expectKeyword(String keyword) throws SyntaxException {
    if (!takeKeyword(keyword)) {
      throw unexpected(keyword);
    }
  }

  void expect(String operator) throws SyntaxException {
    skipBlanks();
    if (!take(operator)) {
      throw unexpected(operator);
    }
  }

  /** Skips blanks, line continuations and a comment. */
  void skipBlanks() {
    while (peek() == ' ' || peek() == '\t' || sees("\\\n")) {
      at += peek() == '\\' ? 2 : 1;
    }
    if (peek() == '#') {
      int end = text.indexOf('\n', at);
      at = end < 0 ? text.length() : end;
    }
  }

  /** Skips blanks, line ends, and the here-documents that follow them. */
  void skipLines() throws SyntaxException {
    skipBlanks();
    while (take("\n")) {
      for (HereDocument document : pending) {
        document.read(this);
      }
      pending.clear();
      skipBlanks();
    }
  }

  /** The index of the {@code ))} that closes the {@code ((} at an index, or -1. */
  int arithmeticEnd(int opening) {
    int open = 0;
    for (int i = opening + 2; i < text.length(); i++) {
      if (text.charAt(i) == '(') {
        open++;
      } else if (text.charAt(i) == ')' && open-- == 0) {
        return text.startsWith("))", i) ? i : -1;
      }
    }
    return -1;
  }

  /** The error for the next token, where something else was expected. */
  SyntaxException unexpected(String expected) {
    if (isAtEnd()) {
      return SyntaxException.unfinished(
          "syntax error: unexpected end of input; expected " + expected);
    }
    long line = text.substring(0, at).chars().filter(c -> c == '\n').count() + 1;
    String place = text.strip().contains("\n") ? "line " + line + ": " : "";
    String found = takeUnexpected();
    return SyntaxException.malformed(place + "syntax error near unexpected token `" + found + "'");
  }

  private String takeUnexpected() {
    if (peek() == '\n') {
      return "newline";
    }
    return token().isEmpty() ? take(OPERATOR) : token();
  }
}
