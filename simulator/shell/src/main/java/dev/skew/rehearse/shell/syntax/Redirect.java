package dev.skew.rehearse.shell.syntax;

import java.util.function.Supplier;

/**
 * A redirection of one file descriptor.
 *
 * @param target a supplier because the body of a here-document follows the end of its line
 */
public record Redirect(int descriptor, Kind kind, Supplier<Word> target) {

  /** What the target is. */
  public enum Kind {
    READ,
    WRITE,
    APPEND,
    DUPLICATE,
    HERE_DOCUMENT,
    HERE_STRING
  }

  static final Redirect ERRORS_TO_OUTPUT = new Redirect(2, Kind.DUPLICATE, () -> Word.of("1"));
}
