package dev.skew.observe.telemetry;

/**
 * A metric family, as an exporter declares it.
 *
 * @param name the name of its samples; those of a histogram add {@code _bucket}, {@code _sum} and
 *     {@code _count}
 * @param help a one-line description
 */
public record Metric(String name, Type type, String help) {

  /** The metric type, as in the exposition format. */
  public enum Type {
    COUNTER,
    GAUGE,
    HISTOGRAM,
    SUMMARY,
    UNTYPED
  }

  public static Metric counter(String name, String help) {
    return new Metric(name, Type.COUNTER, help);
  }

  public static Metric gauge(String name, String help) {
    return new Metric(name, Type.GAUGE, help);
  }

  public static Metric histogram(String name, String help) {
    return new Metric(name, Type.HISTOGRAM, help);
  }

  public static Metric untyped(String name, String help) {
    return new Metric(name, Type.UNTYPED, help);
  }
}
