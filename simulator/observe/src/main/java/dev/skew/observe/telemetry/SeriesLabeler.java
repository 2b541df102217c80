package dev.skew.observe.telemetry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Combines exporter labels with target labels. On a conflict, the exporter's label gets a prefix
 * unless {@code honor_labels} is set.
 */
final class SeriesLabeler {

  private static final String PREFIX = "exported_";

  private final Labels target;
  private final boolean normalizesBounds;
  private final boolean honorLabels;

  /** Caches formatted bounds, because formatting is slow and histograms share them. */
  private final Map<Double, String> bounds = new HashMap<>(); // never iterated

  SeriesLabeler(Labels target, boolean normalizesBounds, boolean honorLabels) {
    this.honorLabels = honorLabels;
    this.target = target;
    this.normalizesBounds = normalizesBounds;
  }

  /**
   * Returns the series of a sample, or of a histogram's buckets in order, its sum and its count.
   */
  List<Labels> of(Metric metric, Labels labels, double[] upperBounds) {
    if (metric.type() != Metric.Type.HISTOGRAM) {
      return List.of(seriesLabels(metric.name(), labels));
    }

    List<Labels> all = new ArrayList<>(upperBounds.length + 3);
    Labels bucket = seriesLabels(metric.name() + "_bucket", labels);
    for (double bound : upperBounds) {
      all.add(bucket.with("le", bounds.computeIfAbsent(bound, this::textOf)));
    }
    all.add(bucket.with("le", "+Inf"));
    all.add(seriesLabels(metric.name() + "_sum", labels));
    all.add(seriesLabels(metric.name() + "_count", labels));
    return all;
  }

  private String textOf(double bound) {
    return normalizesBounds ? FloatText.bound(bound) : FloatText.general(bound);
  }

  Labels seriesLabels(String name, Labels exposed) {
    Labels joined = exposed.joinedWith(target);
    if (honorLabels || joined.size() == exposed.size() + target.size()) {
      return joined.with(Labels.NAME, name);
    }
    Map<String, String> all = exposed.toMap();
    List<String> conflicting = new ArrayList<>(target.names());
    conflicting.removeIf(label -> !exposed.has(label));
    conflicting.sort(Comparator.comparingInt(String::length));
    all.putAll(target.toMap());
    for (String label : conflicting) {
      String renamed = PREFIX + label;
      while (all.containsKey(renamed)) {
        renamed = PREFIX + renamed;
      }
      all.put(renamed, exposed.get(label));
    }
    all.put(Labels.NAME, name);
    return Labels.of(all);
  }
}
