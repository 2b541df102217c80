package dev.skew.rehearse.incident.metrics;

import com.fasterxml.jackson.core.io.NumberInput;

/** Reads the values and the times of samples in dumps. */
final class SampleText {
  /** As seconds, this is in the year 5138, and as milliseconds in 1973. */
  private static final double UNIT_BOUNDARY = 1e11;

  private SampleText() {}

  /** Reads a number as Go prints it, or throws a {@link NumberFormatException}. */
  static double value(String text) {
    return NumberInput.parseDouble(
        text.endsWith("Inf") ? text + "inity" : text, /* useFastParser= */ true);
  }

  static boolean isSeconds(double time) {
    return Math.abs(time) < UNIT_BOUNDARY;
  }

  static boolean isMillis(double time) {
    return time >= UNIT_BOUNDARY && isSeconds(time / 1000);
  }
}
