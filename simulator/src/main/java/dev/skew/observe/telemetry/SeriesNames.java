package dev.skew.observe.telemetry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Names the series of a target: what its exporter says, and where it runs. Where both have a label
 * of one name, the exporter's gets a prefix, as with {@code honor_labels: false}.
 */
final class SeriesNames {

  private static final String PREFIX = "exported_";

  private final Labels target;
  private final boolean normalizesBounds;
  private final boolean honorLabels;

  /** Peers have histograms of the same bounds, and a number takes long to write. */
  private final Map<Double, String> bounds = new HashMap<>(); // never iterated

  SeriesNames(Labels target, boolean normalizesBounds, boolean honorLabels) {
    this.honorLabels = honorLabels;
    this.target = target;
    this.normalizesBounds = normalizesBounds;
  }

  Labels ofSample(Metric metric, Labels labels) {
    return named(metric.name(), labels);
  }

  /** The buckets in their order, the one without a bound, the sum and the count. */
  List<Labels> ofHistogram(Metric metric, Labels labels, double[] upperBounds) {
    List<Labels> all = new ArrayList<>(upperBounds.length + 3);
    Labels bucket = named(metric.name() + "_bucket", labels);
    for (double bound : upperBounds) {
      all.add(bucket.with("le", bounds.computeIfAbsent(bound, this::textOf)));
    }
    all.add(bucket.with("le", "+Inf"));
    all.add(named(metric.name() + "_sum", labels));
    all.add(named(metric.name() + "_count", labels));
    return all;
  }

  private String textOf(double bound) {
    return normalizesBounds ? FloatText.bound(bound) : FloatText.general(bound);
  }

  Labels named(String name, Labels exposed) {
    Map<String, String> all = exposed.toMap();
    if (honorLabels) {
      target.forEach(all::putIfAbsent);
      return Labels.of(all).with(Labels.NAME, name);
    }
    List<String> taken = new ArrayList<>(target.names());
    taken.removeIf(label -> !exposed.has(label));
    taken.sort(Comparator.comparingInt(String::length));
    all.putAll(target.toMap());
    for (String label : taken) {
      String free = PREFIX + label;
      while (all.containsKey(free)) {
        free = PREFIX + free;
      }
      all.put(free, exposed.get(label));
    }
    all.put(Labels.NAME, name);
    return Labels.of(all);
  }
}
