package dev.skew.serve.job;

import dev.skew.kernel.text.Paint;

/** Highlights text for a terminal, which may be that of a job's client. */
public final class AnsiColors {
  private AnsiColors() {}

  public static String paint(Paint paint, String text) {
    return "\u001b[" + code(paint) + "m" + text + "\u001b[0m";
  }

  /** Colors that are legible on dark and light backgrounds. */
  private static String code(Paint paint) {
    return switch (paint) {
      case GOOD -> "32";
      case BAD -> "31";
      case WORST -> "1;31";
      case FAINT -> "2";
      case STRONG -> "1";
    };
  }
}
