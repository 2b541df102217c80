package dev.skew.observe.telemetry;

import java.util.List;
import java.util.Optional;

/**
 * A metric family, as an exporter declares it.
 *
 * @param name the name of its samples; those of a histogram add {@code _bucket}, {@code _sum} and
 *     {@code _count}
 * @param help a one-line description
 * @param time present if its values are Unix times
 */
public record Metric(String name, Type type, String help, Optional<TimeValue> time) {

  /** The metric type, as in the exposition format. */
  public enum Type {
    COUNTER,
    GAUGE,
    HISTOGRAM,
    SUMMARY,
    UNTYPED
  }

  public Metric(String name, Type type, String help) {
    this(name, type, help, Optional.empty());
  }

  public static Metric counter(String name, String help) {
    return new Metric(name, Type.COUNTER, help);
  }

  public static Metric gauge(String name, String help) {
    return new Metric(name, Type.GAUGE, help);
  }

  /** A gauge for the reading of a clock, in seconds since the epoch. */
  public static Metric clock(String name, String help) {
    return gauge(name, help).withTime(TimeValue.inSeconds(TimeValue.Kind.CLOCK));
  }

  /** A gauge for the start of a process, machine or object, in seconds since the epoch. */
  public static Metric startTime(String name, String help) {
    return gauge(name, help).withTime(TimeValue.inSeconds(TimeValue.Kind.START));
  }

  /** A gauge for any other past or future event, in seconds since the epoch; 0 for never. */
  public static Metric eventTime(String name, String help) {
    return gauge(name, help).withTime(TimeValue.inSeconds(TimeValue.Kind.EVENT));
  }

  public static Metric histogram(String name, String help) {
    return new Metric(name, Type.HISTOGRAM, help);
  }

  public static Metric untyped(String name, String help) {
    return new Metric(name, Type.UNTYPED, help);
  }

  public List<String> sampleNames() {
    return type == Type.HISTOGRAM
        ? List.of(name + "_bucket", name + "_sum", name + "_count")
        : List.of(name);
  }

  public Metric withTime(TimeValue value) {
    return new Metric(name, type, help, Optional.of(value));
  }

  public Metric withName(String other) {
    return new Metric(other, type, help, time);
  }
}
