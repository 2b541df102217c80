package dev.skew.observe.dashboard;

/**
 * The severity thresholds of a figure. A value equal to a threshold does not exceed it.
 *
 * @param side the direction in which values are bad
 * @param warn NaN if there are no thresholds
 * @param alert infinite, like {@code page}, if no value is urgent
 */
public record Limits(Side side, double warn, double alert, double page) {

  /** The direction in which values are bad. */
  public enum Side {
    ABOVE,
    BELOW,
    /** The absolute value is above a threshold. */
    AWAY_FROM_ZERO
  }

  static final Limits NONE = new Limits(Side.ABOVE, Double.NaN, Double.NaN, Double.NaN);

  static Limits above(double warn, double page) {
    return new Limits(Side.ABOVE, warn, page, page);
  }

  static Limits above(double warn, double alert, double page) {
    return new Limits(Side.ABOVE, warn, alert, page);
  }

  static Limits below(double warn, double page) {
    return new Limits(Side.BELOW, warn, page, page);
  }

  /** Thresholds that never exceed {@code WARN}. */
  static Limits warnBelow(double warn) {
    return below(warn, Double.NEGATIVE_INFINITY);
  }

  /** Thresholds that never exceed {@code WARN}. */
  static Limits warnAbove(double warn) {
    return above(warn, Double.POSITIVE_INFINITY);
  }

  static Limits awayFromZero(double warn, double alert, double page) {
    return new Limits(Side.AWAY_FROM_ZERO, warn, alert, page);
  }

  /** Whether any threshold is set. */
  public boolean areSet() {
    return !Double.isNaN(warn);
  }

  Severity of(double value) {
    if (Double.isNaN(value) || !areSet()) {
      return Severity.NONE;
    }
    if (isBeyond(value, page)) {
      return Severity.PAGE;
    }
    if (isBeyond(value, alert)) {
      return Severity.ALERT;
    }
    return isBeyond(value, warn) ? Severity.WARN : Severity.OK;
  }

  private boolean isBeyond(double value, double bound) {
    return switch (side) {
      case ABOVE -> value > bound;
      case BELOW -> value < bound;
      case AWAY_FROM_ZERO -> Math.abs(value) > bound;
    };
  }
}
