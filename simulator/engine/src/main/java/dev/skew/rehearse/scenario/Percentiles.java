package dev.skew.rehearse.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A distribution given by some of its percentiles, as benchmarks and dashboards report them.
 *
 * <p>The logarithm of the duration is interpolated linearly in the logit of the quantile, which
 * gives a log-logistic distribution between two percentiles. The outermost segments are extended.
 */
record Percentiles(
    Optional<Duration> p10,
    Duration p50,
    Optional<Duration> p90,
    Duration p99,
    Optional<Duration> p999) {

  /** Two samples lie above the 99.9th percentile. */
  private static final int SAMPLES = 2000;

  private record Point(double logit, double logNanos) {}

  static Distribution micros(long p10, long p50, long p90, long p99, long p999) {
    return new Percentiles(
            Optional.of(micros(p10)),
            micros(p50),
            Optional.of(micros(p90)),
            micros(p99),
            Optional.of(micros(p999)))
        .distribution();
  }

  private static Duration micros(long micros) {
    return Duration.ofNanos(micros * 1_000);
  }

  boolean isAscending() {
    List<Point> points = points();
    for (int i = 1; i < points.size(); i++) {
      if (points.get(i).logNanos() < points.get(i - 1).logNanos()) {
        return false;
      }
    }
    return true;
  }

  Distribution distribution() {
    List<Point> points = points();
    List<Duration> samples = new ArrayList<>(SAMPLES);
    int upper = 1;
    for (int i = 0; i < SAMPLES; i++) {
      double logit = logit((i + 0.5) / SAMPLES);
      while (upper < points.size() - 1 && logit > points.get(upper).logit()) {
        upper++;
      }
      Point low = points.get(upper - 1);
      Point high = points.get(upper);
      double slope = (high.logNanos() - low.logNanos()) / (high.logit() - low.logit());
      long nanos = Math.round(StrictMath.exp(low.logNanos() + slope * (logit - low.logit())));
      samples.add(Duration.ofNanos(Math.min(nanos, DistributionTable.MAX_NANOS)));
    }
    return new Distribution.Empirical(samples);
  }

  private List<Point> points() {
    List<Point> points = new ArrayList<>();
    p10.ifPresent(value -> points.add(point(0.1, value)));
    points.add(point(0.5, p50));
    p90.ifPresent(value -> points.add(point(0.9, value)));
    points.add(point(0.99, p99));
    p999.ifPresent(value -> points.add(point(0.999, value)));
    return points;
  }

  private static Point point(double quantile, Duration value) {
    return new Point(logit(quantile), StrictMath.log((double) value.toNanos()));
  }

  private static double logit(double quantile) {
    return StrictMath.log(quantile / (1 - quantile));
  }
}
