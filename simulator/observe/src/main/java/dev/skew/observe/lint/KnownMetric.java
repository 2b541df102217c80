package dev.skew.observe.lint;

import dev.skew.observe.promql.Durations;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a real exporter guarantees about a metric. {@link MetricFacts#knownMetrics} describes the
 * notation.
 *
 * @param labels sorted by name
 * @param traits the other facts, such as {@code top} and {@code within}
 * @param remark what can make a fact wrong for a team; may be empty
 */
record KnownMetric(
    Type type, Map<String, Label> labels, Map<String, String> traits, String remark) {

  static final KnownMetric UNKNOWN =
      new KnownMetric(Type.UNKNOWN, Map.of(), Map.of("open", ""), "");

  enum Type {
    COUNTER,
    GAUGE,
    /** A gauge that is 0 or 1. */
    FLAG,
    /** A number that is not negative, and for which both its value and its rate are in use. */
    COUNT,
    UNKNOWN
  }

  /**
   * A label of the exporter.
   *
   * @param usual the values of a default installation; empty if they are not known
   * @param possible those and the values of other platforms and versions; empty if any can occur
   * @param impossible values that cannot occur, for a label without a closed set
   * @param text the usual values as they were written
   */
  record Label(
      boolean isOptional,
      List<String> usual,
      Set<String> possible,
      Set<String> impossible,
      String text) {}

  boolean has(String trait) {
    return traits.containsKey(trait);
  }

  /** The value of a trait; empty if the metric lacks it. */
  String text(String trait) {
    return traits.getOrDefault(trait, "");
  }

  List<String> list(String trait) {
    return has(trait) ? List.of(text(trait).split(",")) : List.of();
  }

  double number(String trait, double otherwise) {
    return has(trait) ? Double.parseDouble(text(trait)) : otherwise;
  }

  long millis(String trait) {
    return Durations.parse(text(trait));
  }

  KnownMetric with(String trait, String value) {
    Map<String, String> changed = new TreeMap<>(traits);
    changed.put(trait, value);
    return new KnownMetric(type, labels, changed, remark);
  }

  KnownMetric as(Type other) {
    return new KnownMetric(other, labels, traits, remark);
  }
}
