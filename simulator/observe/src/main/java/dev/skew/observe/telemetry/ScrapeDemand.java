package dev.skew.observe.telemetry;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** The metrics that something reads from one scraper, and the others that it has seen. */
final class ScrapeDemand implements Predicate<String> {

  private final Predicate<String> isRead;

  // None of the maps is iterated.
  private final Map<String, Boolean> byName = new HashMap<>();
  private final Map<String, Family> histograms = new HashMap<>();
  private final Map<String, Family> others = new HashMap<>();

  private boolean keepsOnlyNames;

  private static final class Family {
    final boolean isRead;
    boolean isSeen;

    Family(boolean isRead) {
      this.isRead = isRead;
    }
  }

  ScrapeDemand(Predicate<String> isRead) {
    this.isRead = isRead;
  }

  /** Whether the series of this name are read. */
  @Override
  public boolean test(String name) {
    return byName.computeIfAbsent(name, isRead::test);
  }

  /** Whether any series of a metric is read. */
  boolean reads(Metric metric) {
    return familyOf(metric).isRead;
  }

  void keepOnlyNames() {
    keepsOnlyNames = true;
  }

  /** Whether a sample needs a series: to be read, or to show that it or its metric exists. */
  boolean admits(Metric metric) {
    if (!keepsOnlyNames) {
      return true;
    }
    Family family = familyOf(metric);
    boolean isFirst = !family.isSeen;
    family.isSeen = true;
    return family.isRead || isFirst;
  }

  private Family familyOf(Metric metric) {
    Map<String, Family> families = metric.type() == Metric.Type.HISTOGRAM ? histograms : others;
    Family family = families.get(metric.name());
    if (family == null) {
      family = new Family(metric.sampleNames().stream().anyMatch(this));
      families.put(metric.name(), family);
    }
    return family;
  }
}
