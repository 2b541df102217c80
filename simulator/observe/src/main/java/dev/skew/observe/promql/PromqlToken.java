package dev.skew.observe.promql;

/**
 * A token of a PromQL expression.
 *
 * @param text the source text; lowercased for a keyword, unescaped for a string, and the message
 *     for an error
 * @param start inclusive
 * @param end exclusive
 */
record PromqlToken(Kind kind, String text, int start, int end) {

  private static final int MAX_SHOWN_LENGTH = 10;

  enum Kind {
    END("end of input"),
    ERROR("error"),
    IDENTIFIER("identifier"),
    METRIC("metric identifier"),
    NUMBER("number"),
    DURATION("duration"),
    STRING("string"),
    PUNCTUATION(""),
    OPERATOR(""),
    AGGREGATE(""),
    KEYWORD("");

    private final String description;

    Kind(String description) {
      this.description = description;
    }
  }

  boolean is(Kind other, String otherText) {
    return kind == other && text.equals(otherText);
  }

  boolean isPunctuation(String mark) {
    return is(Kind.PUNCTUATION, mark);
  }

  boolean isKeyword(String word) {
    return is(Kind.KEYWORD, word);
  }

  private boolean isBound() {
    return text.equals("start") || text.equals("end");
  }

  private static String shortened(String word) {
    return word.length() <= MAX_SHOWN_LENGTH
        ? Quotes.quote(word)
        : Quotes.quote(word.substring(0, MAX_SHOWN_LENGTH)) + "...";
  }

  /** Describes the token as Prometheus's errors do: {@code identifier "for"}, {@code <by>}. */
  String describe(String source) {
    return switch (kind) {
      case END, ERROR -> kind.description;
      case PUNCTUATION -> Quotes.quote(text);
      case OPERATOR -> "<op:" + text + ">";
      case AGGREGATE -> "<aggr:" + text + ">";
      case KEYWORD -> isBound() ? Quotes.quote(text) : "<" + text + ">";
      case IDENTIFIER, METRIC -> kind.description + " " + Quotes.quote(text);
      case STRING, NUMBER, DURATION ->
          kind.description + " " + shortened(source.substring(start, end));
    };
  }

  Span span() {
    return new Span(start, end);
  }
}
