package dev.skew.observe.lint;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a real exporter guarantees about a metric. {@link MetricFacts#knownMetrics} describes the
 * notation.
 *
 * @param labels sorted by name
 * @param traits the facts that have values, at most one of each class
 * @param remark what can make a fact wrong for a team; may be empty
 */
record KnownMetric(
    Type type,
    Map<String, Label> labels,
    Set<Property> properties,
    List<Trait> traits,
    String remark) {

  static final KnownMetric UNKNOWN =
      new KnownMetric(Type.UNKNOWN, Map.of(), Set.of(Property.OTHER_LABELS), List.of(), "");

  /** The facts that have no value. */
  enum Property {
    /** The metric may have labels besides the known ones. */
    OTHER_LABELS,
    /** A binding of the team's profile exports the metric. */
    DECLARED,
    /** The metric counts seconds, so it grows by at most 1 per second. */
    COUNTS_TIME,
    /** Its series exist only while something is the case. */
    SPARSE
  }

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
   * @param possible the usual values and the values of other platforms and versions; empty if any
   *     can occur
   * @param impossible values that cannot occur, for a label without a closed set
   * @param text the usual values as they were written
   */
  record Label(
      boolean isOptional,
      List<String> usual,
      Set<String> possible,
      Set<String> impossible,
      String text) {}

  boolean has(Property property) {
    return properties.contains(property);
  }

  boolean has(Class<? extends Trait> kind) {
    return trait(kind).isPresent();
  }

  /** Whether the metric has a trait with exactly these values. */
  boolean is(Trait trait) {
    return traits.contains(trait);
  }

  <T extends Trait> Optional<T> trait(Class<T> kind) {
    for (Trait trait : traits) {
      if (kind.isInstance(trait)) {
        return Optional.of(kind.cast(trait));
      }
    }
    return Optional.empty();
  }

  Optional<Double> topBucket() {
    return trait(Trait.TopBucket.class).map(Trait.TopBucket::bound);
  }

  KnownMetric withTopBucket(double bound) {
    List<Trait> changed = new ArrayList<>(traits);
    changed.removeIf(Trait.TopBucket.class::isInstance);
    changed.add(new Trait.TopBucket(bound));
    return new KnownMetric(type, labels, properties, changed, remark);
  }

  KnownMetric with(Property property) {
    Set<Property> changed = EnumSet.of(property);
    changed.addAll(properties);
    return new KnownMetric(type, labels, changed, traits, remark);
  }

  KnownMetric as(Type other) {
    return new KnownMetric(other, labels, properties, traits, remark);
  }
}
