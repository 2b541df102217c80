package dev.skew.system.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The words, strings and symbols of one CQL statement, with a position. */
final class CqlTokens {

  private enum Kind {
    /** A keyword, a name or a number, in lower case. */
    WORD,
    QUOTED_NAME,
    STRING,
    SYMBOL,
    /** A string or name without its closing quote. */
    UNCLOSED
  }

  private record Token(Kind kind, String text) {}

  private static final Token SEMICOLON = new Token(Kind.SYMBOL, ";");
  private static final Token END = new Token(Kind.SYMBOL, "<EOF>");

  private final List<Token> tokens;
  private int position;

  private CqlTokens(List<Token> tokens) {
    this.tokens = List.copyOf(tokens);
  }

  /** The statements of a text. The last one needs no semicolon. */
  static List<CqlTokens> statementsOf(String text) {
    List<CqlTokens> statements = new ArrayList<>();
    List<Token> all = scan(text);
    all.add(SEMICOLON);
    int first = 0;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).equals(SEMICOLON)) {
        if (i > first) {
          statements.add(new CqlTokens(all.subList(first, i)));
        }
        first = i + 1;
      }
    }
    return statements;
  }

  /** Whether a text is empty or ends with a semicolon. */
  static boolean isComplete(String text) {
    List<Token> all = scan(text);
    return all.isEmpty() || all.get(all.size() - 1).equals(SEMICOLON);
  }

  private static List<Token> scan(String text) {
    List<Token> tokens = new ArrayList<>();
    int at = 0;
    while (at < text.length()) {
      char next = text.charAt(at);
      if (text.startsWith("--", at) || text.startsWith("//", at)) {
        int lineEnd = text.indexOf('\n', at);
        at = lineEnd < 0 ? text.length() : lineEnd;
      } else if (next == '\'' || next == '"') {
        at = scanQuoted(text, at, tokens);
      } else if (isWordPart(next)) {
        at = scanWord(text, at, tokens);
      } else {
        if (!Character.isWhitespace(next)) {
          tokens.add(new Token(Kind.SYMBOL, String.valueOf(next)));
        }
        at++;
      }
    }
    return tokens;
  }

  private static int scanWord(String text, int start, List<Token> tokens) {
    int end = start;
    while (end < text.length() && isWordPart(text.charAt(end))) {
      end++;
    }
    tokens.add(new Token(Kind.WORD, text.substring(start, end).toLowerCase(Locale.ROOT)));
    return end;
  }

  private static boolean isWordPart(char character) {
    return Character.isLetterOrDigit(character) || character == '_';
  }

  /** Two quotes in a row stand for one. */
  private static int scanQuoted(String text, int start, List<Token> tokens) {
    String quote = text.substring(start, start + 1);
    int end = text.indexOf(quote, start + 1);
    while (end >= 0 && text.startsWith(quote, end + 1)) {
      end = text.indexOf(quote, end + 2);
    }
    if (end < 0) {
      tokens.add(new Token(Kind.UNCLOSED, text.substring(start)));
      return text.length();
    }
    String content = text.substring(start + 1, end).replace(quote + quote, quote);
    tokens.add(new Token(quote.equals("'") ? Kind.STRING : Kind.QUOTED_NAME, content));
    return end + 1;
  }

  /** Consumes the next token if it is this keyword or symbol. */
  boolean accept(String text) {
    Token next = peek();
    boolean matches =
        (next.kind() == Kind.WORD || next.kind() == Kind.SYMBOL) && next.text().equals(text);
    position += matches ? 1 : 0;
    return matches;
  }

  void expect(String text) throws CqlException {
    if (!accept(text)) {
      throw mismatch(text.toUpperCase(Locale.ROOT));
    }
  }

  /** Consumes a keyword, a name or a number. */
  String word() throws CqlException {
    if (peek().kind() != Kind.WORD && peek().kind() != Kind.QUOTED_NAME) {
      throw mismatch("a name");
    }
    return tokens.get(position++).text();
  }

  String string() throws CqlException {
    if (peek().kind() != Kind.STRING) {
      throw mismatch("a string in single quotes");
    }
    return tokens.get(position++).text();
  }

  boolean isAtEnd() {
    return position == tokens.size();
  }

  void expectEnd() throws CqlException {
    if (!isAtEnd()) {
      throw mismatch("the end of the statement");
    }
  }

  private Token peek() {
    return isAtEnd() ? END : tokens.get(position);
  }

  private CqlException mismatch(String expected) {
    return CqlException.syntax(
        "mismatched input '%s' expecting %s".formatted(peek().text(), expected));
  }
}
