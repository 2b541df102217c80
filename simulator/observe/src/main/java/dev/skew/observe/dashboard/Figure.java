package dev.skew.observe.dashboard;

/**
 * One number on a panel.
 *
 * @param value the value, in the base unit; NaN if the query returned no data
 * @param limits the thresholds behind its severity; {@link Limits#NONE} if it has another source or
 *     none
 * @param query the PromQL that produces it
 */
public record Figure(double value, Unit unit, Limits limits, Severity severity, String query) {

  static final Figure UNKNOWN = new Figure(Double.NaN, Unit.COUNT, Limits.NONE, "");

  Figure(double value, Unit unit, Limits limits, String query) {
    this(value, unit, limits, limits.of(value), query);
  }

  public boolean isKnown() {
    return !Double.isNaN(value);
  }

  Figure with(Severity other) {
    return new Figure(value, unit, limits, other, query);
  }

  Figure withValue(double other) {
    return new Figure(other, unit, limits, severity, query);
  }
}
