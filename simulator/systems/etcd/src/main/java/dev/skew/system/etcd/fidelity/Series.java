package dev.skew.system.etcd.fidelity;

/** One quantity of one experiment, measured many times. */
public final class Series {

  private final String metric;
  private final Unit unit;
  private final double[] values;

  /**
   * @param metric its name in the recordings
   * @param values the values, in order of measurement
   */
  Series(String metric, Unit unit, double[] values) {
    this.metric = metric;
    this.unit = unit;
    this.values = values.clone();
  }

  public String metric() {
    return metric;
  }

  public Unit unit() {
    return unit;
  }

  public double[] values() {
    return values.clone();
  }

  @Override
  public String toString() {
    return metric + " (" + unit.label() + ", n = " + values.length + ")";
  }

  /** The unit of a value. */
  public enum Unit {
    MILLIS("ms"),
    COUNT("count");

    private final String label;

    Unit(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }
}
