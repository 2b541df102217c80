package dev.skew.observe.promql;

import dev.skew.observe.promql.PromqlToken.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A cursor over the tokens of an expression, which creates parse errors. */
final class TokenReader {

  private final String text;
  private final List<PromqlToken> tokens;
  private int position;

  TokenReader(String text, Mode mode) {
    this.text = text;
    this.tokens = Lexer.read(text, mode);
  }

  /** Returns the next token without consuming it. */
  PromqlToken peek() {
    PromqlToken next = tokens.get(position);
    if (next.kind() == Kind.ERROR) {
      throw error(next.start(), next.text());
    }
    return next;
  }

  /** Returns the token after the next, without throwing if it is an error. */
  PromqlToken peekSecond() {
    return tokens.get(Math.min(position + 1, tokens.size() - 1));
  }

  PromqlToken take() {
    PromqlToken next = peek();
    position = Math.min(position + 1, tokens.size() - 1);
    return next;
  }

  boolean at(String mark) {
    return peek().isPunctuation(mark);
  }

  boolean atKeyword(String word) {
    return peek().isKeyword(word);
  }

  boolean takeIf(String mark) {
    boolean matches = at(mark);
    if (matches) {
      take();
    }
    return matches;
  }

  /** Returns the span of the last consumed token. */
  Span last() {
    return position == 0 ? Span.NONE : tokens.get(position - 1).span();
  }

  /**
   * Consumes a token in its original case, because labels are case-sensitive and keywords are not.
   */
  String takeLabel() {
    PromqlToken word = take();
    return word.kind() == Kind.STRING ? word.text() : text.substring(word.start(), word.end());
  }

  /** Consumes a token as a metric name, which may be a keyword. */
  PromqlToken takeName() {
    PromqlToken word = peek();
    return new PromqlToken(PromqlToken.Kind.IDENTIFIER, takeLabel(), word.start(), word.end());
  }

  /** Consumes the given punctuation, or throws. */
  PromqlToken expect(String mark, String context, String expected) {
    if (!at(mark)) {
      throw unexpected(context, expected);
    }
    return take();
  }

  /** Reads a comma-separated list in parentheses, with an optional trailing comma. */
  <T> List<T> list(String context, String expected, Supplier<T> item) {
    expect("(", context, "\"(\"");
    List<T> items = new ArrayList<>();
    while (!at(")")) {
      items.add(item.get());
      if (!at(")") && !takeIf(",")) {
        throw unexpected(context, expected);
      }
    }
    take();
    return items;
  }

  /** Creates the error for an unexpected next token. */
  PromqlParseException unexpected(String context, String expected) {
    PromqlToken next = peek();
    String reason =
        "unexpected "
            + next.describe(text)
            + (context.isEmpty() ? "" : " in " + context)
            + (expected.isEmpty() ? "" : ", expected " + expected);
    return error(next.start(), reason);
  }

  PromqlParseException error(int offset, String reason) {
    return PromqlParseException.at(offset, text, reason);
  }

  PromqlParseException error(Span where, String reason) {
    return error(where.start(), reason);
  }
}
