package dev.skew.observe.template;

/**
 * A token of a template.
 *
 * @param text the source text, after trimming if it is between actions
 * @param offset the offset, in characters from the start
 * @param followsSpace whether whitespace precedes it, which ends a field chain
 */
record TemplateToken(Kind kind, String text, int offset, boolean followsSpace) {

  enum Kind {
    TEXT,
    OPEN,
    CLOSE,
    /** {@code .Labels}. */
    FIELD,
    /** {@code $value}. */
    VARIABLE,
    /** A function or a keyword. */
    WORD,
    STRING,
    CHARACTER,
    NUMBER,
    /** One of {@code | ( ) , . = :=}. */
    SIGN,
    END
  }

  boolean is(Kind other, String otherText) {
    return kind == other && text.equals(otherText);
  }
}
