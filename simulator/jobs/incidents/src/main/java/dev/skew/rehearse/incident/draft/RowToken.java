package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.impact.PhraseMatcher;

/**
 * A word of a row.
 *
 * @param text the text, in lower case, or an upper-case class such as {@link #HOST}
 * @param value the host name or the normalized quantity of a class; otherwise the word
 */
record RowToken(String text, String value) implements PhraseMatcher.Token {

  static final String HOST = "HOST";
  static final String SERVICE = "SERVICE";
  static final String DURATION = "DURATION";
  static final String PERCENT = "PERCENT";

  /** Exactly 100%, which also means "full" or "all". */
  static final String PERCENT_ALL = "PERCENT_ALL";

  static final String FACTOR = "FACTOR";
  static final String NUMBER = "NUMBER";
  static final String DRIFT = "DRIFT";
  static final String BANDWIDTH = "BANDWIDTH";
  static final String RATE = "RATE";
  static final String HTTP_ERROR = "HTTP_ERROR";

  static RowToken of(String word) {
    return new RowToken(word, word);
  }

  boolean is(String other) {
    return text.equals(other);
  }
}
