package dev.skew.rehearse.incident.metrics;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Handles the output of {@code query_range}, whose timestamps are those of the query. With a step
 * below the scrape interval it repeats samples, which would look like stalled counters.
 */
final class Resampling {
  private Resampling() {}

  /** Prometheus spreads scrapes over the interval, so targets share timestamps only in a query. */
  static boolean isResampled(List<RecordedTarget> targets) {
    if (targets.isEmpty()) {
      return false;
    }
    long step = targets.get(0).intervalMillis();
    long origin = targets.get(0).scrapes().time(0);
    return targets.stream()
        .map(RecordedTarget::scrapes)
        .allMatch(
            scrapes ->
                IntStream.range(0, scrapes.size())
                    .allMatch(i -> (scrapes.time(i) - origin) % step == 0));
  }

  /** Keeps every nth step, so that each one has a new scrape. */
  static RecordedTarget withoutRepeats(RecordedTarget target) {
    List<Curve> changes = new ArrayList<>();
    target.forEach((labels, curve) -> changes.add(curve.changes(target.intervalMillis())));
    changes.replaceAll(curve -> curve.map(change -> change == 0 ? Double.NaN : 1));
    Curve fresh = Curve.merge(changes, Math::max);
    // The time from each change to the previous one.
    Curve distances = fresh.compute(time -> (double) time).changes(Episode.OPEN / 2);
    // With few changes, the series are too constant to reveal the scrape interval.
    if (distances.size() < 8) {
      return target;
    }
    long spacing =
        (long) Math.min(distances.quantile(0.8), distances.median() + target.intervalMillis());
    long origin = target.scrapes().time(0);
    Map<Labels, Curve> thinned = new TreeMap<>();
    target.forEach(
        (labels, curve) ->
            thinned.put(labels, curve.without(time -> (time - origin) % spacing != 0)));
    return new RecordedTarget(thinned);
  }
}
