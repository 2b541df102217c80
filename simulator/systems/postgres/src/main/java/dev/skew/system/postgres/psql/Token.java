package dev.skew.system.postgres.psql;

/**
 * A lexical unit of SQL.
 *
 * @param start its offset in the text
 */
record Token(Kind kind, String text, int start) {

  enum Kind {
    WORD,
    QUOTED,
    STRING,
    NUMBER,
    SYMBOL,
    /** A backslash command with its arguments. */
    COMMAND,
    /** A quote or comment that is not closed. */
    UNTERMINATED
  }

  int end() {
    return start + text.length();
  }

  /** Whether it is this lowercase keyword or this symbol. */
  boolean is(String other) {
    return (kind == Kind.WORD || kind == Kind.SYMBOL) && value().equals(other);
  }

  boolean isName() {
    return kind == Kind.WORD || kind == Kind.QUOTED;
  }

  /** A word in lowercase, or the content of a quoted name or string. */
  String value() {
    if (kind == Kind.WORD) {
      char[] folded = text.toCharArray();
      for (int i = 0; i < folded.length; i++) {
        folded[i] = folded[i] < 128 ? Character.toLowerCase(folded[i]) : folded[i];
      }
      return new String(folded);
    }
    if (kind != Kind.QUOTED && kind != Kind.STRING) {
      return text;
    }
    if (text.startsWith("$")) {
      int tag = text.indexOf('$', 1) + 1;
      return text.substring(tag, text.length() - tag);
    }
    String quote = text.substring(text.length() - 1);
    return text.substring(text.indexOf(quote) + 1, text.length() - 1).replace(quote + quote, quote);
  }
}
