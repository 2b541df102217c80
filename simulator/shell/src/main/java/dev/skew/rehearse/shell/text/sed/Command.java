package dev.skew.rehearse.shell.text.sed;

import dev.skew.rehearse.shell.text.Regex;
import org.jspecify.annotations.Nullable;

/**
 * One command of a script.
 *
 * @param to the end of a range
 * @param text a label or the text to insert; for {@code y}, both sets one after the other
 */
record Command(
    @Nullable Address from,
    @Nullable Address to,
    boolean isNegated,
    char name,
    String text,
    @Nullable Substitution substitution) {

  /** The forms of an address: {@code 3}, {@code $}, {@code /re/}, {@code 1~2}, {@code +2}. */
  enum Kind {
    LINE,
    LAST,
    REGEX,
    STEP,
    OFFSET
  }

  /** Here and in a substitution, a null regex means the last one used. */
  record Address(Kind kind, int line, int step, @Nullable Regex regex) {}

  record Substitution(
      @Nullable Regex regex, String replacement, int first, int last, boolean prints) {}
}
