package dev.skew.system.service.incident;

import dev.skew.rehearse.incident.metrics.Curve;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * Reads series that were scraped at different times at the same instants, and adds them up.
 *
 * @param instants its values do not matter
 * @param windowMillis the time before each instant over which a rate is taken
 */
record Counters(Curve instants, long windowMillis) {
  /** A longer gap between two samples, in scrape intervals, is not interpolated. */
  private static final int MAX_GAP = 3;

  /** Reads counters at the multiples of the usual scrape interval that have samples near them. */
  static Counters over(Collection<Curve> series) {
    long step = Math.max(1000, Math.round(spacing(series) / 1000.0) * 1000);
    Map<Long, Double> instants = new TreeMap<>();
    for (Curve each : series) {
      for (int i = 0; i < each.size(); i++) {
        instants.put(each.time(i) / step * step, 0.0);
      }
    }
    return new Counters(Curve.of(instants), step);
  }

  /** The median of the series' sample distances; 0 if they have none. */
  static long spacing(Collection<Curve> series) {
    DoubleStream distances = series.stream().mapToDouble(Curve::spacingMillis);
    return Math.round(Curve.quantile(distances.filter(each -> each > 0), 0.5));
  }

  /** The total increase per second. It has no sample where no counter covers the window. */
  Curve rate(List<Curve> counters) {
    List<Curve> rates =
        counters.stream()
            .map(Counters::withoutResets)
            .map(
                total ->
                    before(total, 0).with(before(total, windowMillis), (now, then) -> now - then))
            .toList();
    return Curve.merge(rates, Double::sum).map(increase -> 1000 * increase / windowMillis);
  }

  Curve sum(List<Curve> gauges) {
    return Curve.merge(gauges.stream().map(each -> before(each, 0)).toList(), Double::sum);
  }

  /** The values at a time before each instant. */
  private Curve before(Curve curve, long millis) {
    long gap = MAX_GAP * curve.spacingMillis();
    return instants.compute(time -> at(curve, time - millis, gap));
  }

  private static Curve withoutResets(Curve counter) {
    Map<Long, Double> totals = new LinkedHashMap<>();
    double lost = 0;
    for (int i = 0; i < counter.size(); i++) {
      lost += i > 0 && counter.value(i) < counter.value(i - 1) ? counter.value(i - 1) : 0;
      totals.put(counter.time(i), lost + counter.value(i));
    }
    return Curve.of(totals);
  }

  private static double at(Curve curve, long millis, long maxGapMillis) {
    int i = curve.indexAt(millis);
    if (i < 0 || curve.time(i) == millis) {
      return i < 0 ? Double.NaN : curve.value(i);
    }
    if (i + 1 == curve.size() || curve.time(i + 1) - curve.time(i) > maxGapMillis) {
      return Double.NaN;
    }
    double fraction = (double) (millis - curve.time(i)) / (curve.time(i + 1) - curve.time(i));
    return curve.value(i) + fraction * (curve.value(i + 1) - curve.value(i));
  }
}
