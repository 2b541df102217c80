package dev.skew.rehearse.runbook;

import java.util.Locale;

/**
 * The text of a {@code typed} condition was part of a shell line. The line itself is not kept.
 *
 * @param text the text, in lower case, with single spaces
 */
public record TypedText(String text, long atNanos) {

  /** The form in which typed texts are compared. */
  public static String normalize(String line) {
    return line.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
  }
}
