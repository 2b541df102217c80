package dev.skew.rehearse.tune.rule;

import dev.skew.kernel.text.Keyword;

/** The change of a series that makes a condition true. */
public enum Trend implements Keyword {
  RISES,
  FALLS,
  /** It rises or falls, as for a comparison of two series with {@code !=}. */
  DIFFERS,
  /** It changes often. */
  CHANGES,
  /** Its extrapolation crosses a limit. */
  PREDICTED,
  ABSENT,
  /** It is only the total of a ratio. */
  NONE;

  Trend reversed() {
    return switch (this) {
      case RISES -> FALLS;
      case FALLS -> RISES;
      default -> this;
    };
  }
}
