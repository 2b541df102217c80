package dev.skew.observe.lint;

import java.util.List;

/** The names of the metrics of well-known exporters. */
public final class ExporterMetrics {
  /** The metric names of current versions, sorted. */
  public static final List<String> CURRENT = KnownMetrics.realNames();

  private ExporterMetrics() {}

  /** Whether a metric is a state that is 0 or 1. */
  public static boolean isFlag(String metric) {
    return KnownMetrics.builtIn(metric).type() == KnownMetric.Type.FLAG;
  }

  /** Whether a current or an earlier version has the metric. */
  public static boolean isKnown(String metric) {
    return KnownMetrics.isReal(metric) || KnownMetrics.builtIn(metric).has(Trait.Removal.class);
  }

  /** Whether all metrics that start with the same words are known. */
  public static boolean hasKnownSiblings(String metric) {
    return KnownMetrics.ownerOf(metric).isPresent();
  }
}
