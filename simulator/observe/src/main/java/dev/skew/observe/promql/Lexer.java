package dev.skew.observe.promql;

import dev.skew.observe.promql.PromqlToken.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits an expression into tokens. Lexing is context-sensitive: braces hold label names, which may
 * be keywords, and brackets hold durations.
 */
final class Lexer {

  private static final Set<String> KEYWORDS =
      Set.of(
          "by",
          "without",
          "on",
          "ignoring",
          "group_left",
          "group_right",
          "bool",
          "offset",
          "start",
          "end");

  private static final Set<String> WORD_OPERATORS = Set.of("and", "or", "unless", "atan2");
  private static final String DIGITS = "0123456789";
  private static final Set<String> NUMBERS = Set.of("inf", "nan");

  private final String text;
  private final Mode mode;
  private final List<PromqlToken> tokens = new ArrayList<>();
  private int position;
  private int ahead;
  private int parens;
  private boolean inBraces;
  private boolean inBrackets;
  private boolean sawColon;

  private Lexer(String text, Mode mode) {
    this.text = text;
    this.mode = mode;
  }

  /** Returns the tokens, of which the last is {@code END} or {@code ERROR}. */
  static List<PromqlToken> read(String text, Mode mode) {
    Lexer lexer = new Lexer(text, mode);
    lexer.readAll();
    return lexer.tokens;
  }

  private void readAll() {
    boolean isDone = false;
    while (!isDone) {
      skipBlanks();
      next();
      Kind last = tokens.get(tokens.size() - 1).kind();
      isDone = last == Kind.END || last == Kind.ERROR;
    }
  }

  private void skipBlanks() {
    while (position < text.length()) {
      if (text.charAt(position) == '#') {
        int end = text.indexOf('\n', position);
        position = end < 0 ? text.length() : end;
      } else if (" \t\n\r".indexOf(text.charAt(position)) >= 0) {
        position++;
      } else {
        return;
      }
    }
  }

  private void next() {
    if (position == text.length()) {
      end();
      return;
    }
    char c = text.charAt(position);
    if (c == '"' || c == '\'' || c == '`') {
      string(c);
    } else if (inBraces) {
      inBraces(c);
    } else {
      outside(c);
    }
  }

  private void end() {
    if (inBraces) {
      error(position, "unexpected end of input inside braces");
    } else if (parens > 0) {
      error(position, "unclosed left parenthesis");
    } else if (inBrackets) {
      error(position, "unclosed left bracket");
    } else {
      add(Kind.END, "", position);
    }
  }

  private void inBraces(char c) {
    switch (c) {
      case '{' -> error(position, "unexpected left brace '{'");
      case '}' -> {
        inBraces = false;
        add(Kind.PUNCTUATION, "}", position + 1);
      }
      case ',' -> add(Kind.PUNCTUATION, ",", position + 1);
      case '=' -> {
        boolean isRegex = peek(1) == '~';
        add(isRegex ? Kind.OPERATOR : Kind.PUNCTUATION, isRegex ? "=~" : "=");
      }
      case '!' -> {
        if (peek(1) == '~' || peek(1) == '=') {
          add(Kind.OPERATOR, text.substring(position, position + 2));
        } else {
          error(
              position, "unexpected character after '!' inside braces: " + character(position + 1));
        }
      }
      default -> {
        if (isLetter(c)) {
          int end = endOfWord(/* allowColons= */ false);
          add(Kind.IDENTIFIER, text.substring(position, end), end);
        } else {
          error(position, "unexpected character inside braces: " + character(position));
        }
      }
    }
  }

  private void outside(char c) {
    switch (c) {
      case ',' -> add(Kind.PUNCTUATION, ",");
      case '+', '-', '*', '/', '%', '^', '@' -> add(Kind.OPERATOR, String.valueOf(c));
      case '=', '!', '<', '>' -> comparison(c);
      case '(' -> {
        parens++;
        add(Kind.PUNCTUATION, "(");
      }
      case ')' -> rightParenthesis();
      case '{' -> {
        inBraces = true;
        add(Kind.PUNCTUATION, "{");
      }
      case '[', ']' -> bracket(c);
      default -> wordOrNumber(c);
    }
  }

  private void comparison(char c) {
    if (peek(1) == '=') {
      add(Kind.OPERATOR, c + "=");
    } else if (c == '<' || c == '>') {
      add(Kind.OPERATOR, String.valueOf(c));
    } else if (c == '=' && peek(1) != '~') {
      add(Kind.PUNCTUATION, "=");
    } else {
      error(position, "unexpected character after '" + c + "': " + character(position + 1));
    }
  }

  private void rightParenthesis() {
    if (parens == 0) {
      // Prometheus reports the position after the parenthesis.
      error(position + 1, "unexpected right parenthesis ')'");
      return;
    }
    parens--;
    add(Kind.PUNCTUATION, ")");
  }

  private void bracket(char c) {
    boolean opens = c == '[';
    if (opens == inBrackets) {
      error(position, opens ? "unexpected left bracket '['" : "unexpected right bracket ']'");
      return;
    }
    inBrackets = opens;
    sawColon = false;
    add(Kind.PUNCTUATION, String.valueOf(c));
    if (opens && mode == Mode.V2) {
      bracketDuration();
    }
  }

  private void wordOrNumber(char c) {
    if (isDigit(c) || (c == '.' && isDigit(peek(1)))) {
      number();
    } else if (c == ':' && inBrackets) {
      colon();
    } else if (isLetter(c) || (c == ':' && !inBrackets)) {
      word();
    } else {
      error(position, "unexpected character: " + character(position));
    }
  }

  private void colon() {
    if (sawColon) {
      error(position, "unexpected colon ':'");
      return;
    }
    sawColon = true;
    add(Kind.PUNCTUATION, ":");
  }

  private void word() {
    int end = endOfWord(/* allowColons= */ true);
    String word = text.substring(position, end);
    String lower = word.toLowerCase(Locale.ROOT);
    if (KEYWORDS.contains(lower)) {
      add(Kind.KEYWORD, lower, end);
    } else if (AggregateOperator.of(lower) != null) {
      add(Kind.AGGREGATE, lower, end);
    } else if (WORD_OPERATORS.contains(lower)) {
      add(Kind.OPERATOR, lower, end);
    } else if (NUMBERS.contains(lower)) {
      add(Kind.NUMBER, word, end);
    } else {
      add(word.indexOf(':') >= 0 ? Kind.METRIC : Kind.IDENTIFIER, word, end);
    }
  }

  /** Scans a number or duration; the parser computes its value. */
  private void number() {
    ahead = position;
    if (scanNumber()) {
      add(Kind.NUMBER, text.substring(position, ahead));
    } else if (scanDuration()) {
      add(Kind.DURATION, text.substring(position, ahead));
    } else {
      error(position, "bad number or duration syntax: " + scanned());
    }
  }

  /** In 2.x, a left bracket must be followed by a duration. */
  private void bracketDuration() {
    skipBlanks();
    ahead = position;
    if (scanNumber()) {
      error(position, "missing unit character in duration");
    } else if (scanDuration()) {
      add(Kind.DURATION, text.substring(position, ahead));
    } else {
      error(position, "bad duration syntax: " + scanned());
    }
  }

  private String scanned() {
    return Quotes.quote(text.substring(position, ahead));
  }

  private boolean scanNumber() {
    boolean isHexadecimal = accept("0") && accept("xX");
    String digits = (isHexadecimal ? "0123456789abcdefABCDEF" : DIGITS) + underscore();
    acceptAll(digits);
    if (accept(".")) {
      acceptAll(digits);
    }
    if (accept("eE")) {
      accept("+-");
      acceptAll(DIGITS + underscore());
    }
    return !isWordCharAt(ahead);
  }

  private String underscore() {
    return mode == Mode.V3 ? "_" : "";
  }

  /** The order of units is checked when the duration is parsed. */
  private boolean scanDuration() {
    if (!accept("smhdwy")) {
      return false;
    }
    accept("s");
    while (accept(DIGITS)) {
      acceptAll(DIGITS);
      if (!accept("smhdw")) {
        return false;
      }
      accept("s");
    }
    boolean isWhole = !isWordCharAt(ahead);
    ahead += isWhole ? 0 : 1;
    return isWhole;
  }

  private boolean accept(String chars) {
    boolean matches = ahead < text.length() && chars.indexOf(text.charAt(ahead)) >= 0;
    ahead += matches ? 1 : 0;
    return matches;
  }

  private void acceptAll(String chars) {
    while (accept(chars)) {
      // accept advances the position.
    }
  }

  private boolean isWordCharAt(int at) {
    return at < text.length() && isWordChar(text.charAt(at), /* allowColons= */ false);
  }

  private void string(char quote) {
    int end = endOfString(quote);
    if (end < 0) {
      error(position, quote == '`' ? "unterminated raw string" : "unterminated quoted string");
      return;
    }
    String body = text.substring(position + 1, end - 1);
    try {
      add(Kind.STRING, quote == '`' ? body : Quotes.unescape(body, quote), end);
    } catch (IllegalArgumentException e) {
      error(position, String.valueOf(e.getMessage()));
    }
  }

  /** Returns the index after the closing quote, or -1 if there is none. */
  private int endOfString(char quote) {
    for (int i = position + 1; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == quote) {
        return i + 1;
      }
      if (quote != '`' && c == '\n') {
        return -1;
      }
      if (quote != '`' && c == '\\') {
        i++;
      }
    }
    return -1;
  }

  private int endOfWord(boolean allowColons) {
    int end = position;
    while (end < text.length() && isWordChar(text.charAt(end), allowColons)) {
      end++;
    }
    return end;
  }

  private static boolean isWordChar(char c, boolean allowColons) {
    return isLetter(c) || isDigit(c) || (allowColons && c == ':');
  }

  static boolean isLetter(char c) {
    return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  }

  static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private char peek(int ahead) {
    return position + ahead < text.length() ? text.charAt(position + ahead) : '\0';
  }

  private String character(int at) {
    return at < text.length() ? "'" + Character.toString(text.codePointAt(at)) + "'" : "'\ufffd'";
  }

  private void add(Kind kind, String word) {
    add(kind, word, position + word.length());
  }

  private void add(Kind kind, String word, int end) {
    tokens.add(new PromqlToken(kind, word, position, end));
    position = end;
  }

  private void error(int at, String reason) {
    tokens.add(new PromqlToken(Kind.ERROR, reason, at, at));
  }

  /**
   * Whether a name consists of letters, digits and underscores, and does not start with a digit.
   */
  static boolean isLabelName(@Nullable String name) {
    if (name == null || name.isEmpty() || !isLetter(name.charAt(0))) {
      return false;
    }
    return name.chars().allMatch(c -> isWordChar((char) c, /* allowColons= */ false));
  }
}
