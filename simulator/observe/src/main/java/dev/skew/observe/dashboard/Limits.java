package dev.skew.observe.dashboard;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

  private static final Pattern TEXT =
      Pattern.compile(
          "warn (above|below|beyond) ([^, ]+)(?:, alert ([^, ]+))?(?:, page ([^, ]+))?");

  /** Reads text such as {@code warn above 1, alert 2, page 3}; the empty text sets no limits. */
  static Limits parse(String text) {
    if (text.isEmpty()) {
      return NONE;
    }
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "expected limits such as \"warn above 1, alert 2, page 3\", got " + text);
    }
    Side side =
        switch (parts.group(1)) {
          case "above" -> Side.ABOVE;
          case "below" -> Side.BELOW;
          default -> Side.AWAY_FROM_ZERO;
        };
    Limits limits = warning(side, Double.parseDouble(parts.group(2)));
    if (parts.group(3) != null) {
      limits = limits.withAlert(Double.parseDouble(parts.group(3)));
    }
    return parts.group(4) == null ? limits : limits.withPage(Double.parseDouble(parts.group(4)));
  }

  static Limits warnAbove(double threshold) {
    return warning(Side.ABOVE, threshold);
  }

  static Limits warnBelow(double threshold) {
    return warning(Side.BELOW, threshold);
  }

  private static Limits warning(Side side, double threshold) {
    double never = side == Side.BELOW ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    return new Limits(side, threshold, never, never);
  }

  Limits withAlert(double threshold) {
    return new Limits(side, warn, threshold, page);
  }

  /** Without a threshold for alerts, a value goes straight from a warning to a page. */
  Limits withPage(double threshold) {
    return new Limits(side, warn, Double.isInfinite(alert) ? threshold : alert, threshold);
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
