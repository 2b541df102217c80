package dev.skew.observe.dashboard;

/** The severity of a figure, in ascending order. */
public enum Severity {
  /** No data or no thresholds. */
  NONE,
  OK,
  /** Needs attention today. */
  WARN,
  /** Needs attention now. */
  ALERT,
  /** Pages the on-call engineer. */
  PAGE;

  static Severity worse(Severity one, Severity other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
