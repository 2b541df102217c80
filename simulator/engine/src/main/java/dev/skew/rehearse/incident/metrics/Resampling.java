package dev.skew.rehearse.incident.metrics;

import java.util.List;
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
    List<Curve> changes =
        target
            .curves()
            .map(
                curve -> curve.changes(target.intervalMillis()).map(by -> by == 0 ? Double.NaN : 1))
            .toList();
    // The time from each change to the previous one.
    Curve distances = Curve.merge(changes, Math::max).gaps();
    // With few changes, the series are too constant to reveal the scrape interval.
    if (distances.size() < 8) {
      return target;
    }
    long spacing =
        (long) Math.min(distances.quantile(0.8), distances.median() + target.intervalMillis());
    long origin = target.scrapes().time(0);
    return target.map((labels, curve) -> curve.without(time -> (time - origin) % spacing != 0));
  }
}
