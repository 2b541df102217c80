package dev.skew.rehearse.incident.fit;

import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.Signal;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Compares a recorded signal with a simulated one that was sampled at the same times. */
final class SignalComparison {
  /** A difference is lasting if it exceeds this fraction of the scale for this many scrapes. */
  private static final double TOLERANCE = 0.3;

  private static final int LASTING_SCRAPES = 3;
  private static final double MAX_EXPLAINED_ERROR = 0.3;

  private final Signal signal;
  private final List<Point> recorded;
  private final List<Point> simulated;
  private final List<Pair> pairs = new ArrayList<>();

  private record Pair(long atMillis, double recorded, double simulated) {
    boolean isAbove() {
      return recorded > simulated;
    }

    double difference() {
      return Math.abs(recorded - simulated);
    }
  }

  private SignalComparison(Signal signal, Curve simulation) {
    this.signal = signal;
    this.recorded = points(signal.curve());
    this.simulated = points(simulation);
    for (Point each : recorded) {
      double value = simulation.at(each.atMillis(), 0);
      if (!Double.isNaN(value)) {
        pairs.add(new Pair(each.atMillis(), each.value(), value));
      }
    }
  }

  /** Compares the signals that both have. */
  static List<ComparedSeries> of(List<Signal> recorded, List<Signal> simulated) {
    Map<String, Signal> byName = new HashMap<>();
    simulated.forEach(each -> byName.put(each.node() + " " + each.name(), each));
    List<ComparedSeries> series = new ArrayList<>();
    for (Signal each : recorded) {
      Signal other = byName.get(each.node() + " " + each.name());
      if (other != null) {
        // A scaled-down load has more noise than the recorded one.
        double resolution = Math.max(each.resolution(), other.resolution());
        SignalComparison comparison = new SignalComparison(each, other.curve());
        if (!comparison.pairs.isEmpty()) {
          series.add(comparison.result(resolution));
        }
      }
    }
    series.sort(
        Comparator.comparing((ComparedSeries each) -> !each.varies())
            .thenComparing(ComparedSeries::explained)
            .thenComparingDouble(each -> -each.error()));
    return series;
  }

  /** The root mean square of the errors of the series that vary. */
  static double error(List<ComparedSeries> series) {
    return Math.sqrt(
        loss(series) / Math.max(1, series.stream().filter(ComparedSeries::varies).count()));
  }

  /** The objective that fitting minimizes. */
  static double loss(List<ComparedSeries> series) {
    return series.stream()
        .filter(ComparedSeries::varies)
        .mapToDouble(each -> each.error() * each.error())
        .sum();
  }

  private static List<Point> points(Curve curve) {
    return IntStream.range(0, curve.size())
        .mapToObj(i -> new Point(curve.time(i), curve.value(i)))
        .toList();
  }

  private ComparedSeries result(double resolution) {
    double scale = Math.max(resolution, magnitude());
    double error =
        Math.sqrt(
            pairs.stream()
                .mapToDouble(each -> Math.min(1, each.difference() / scale))
                .map(fraction -> fraction * fraction)
                .average()
                .orElseThrow());
    List<Pair> worst = worstRun(TOLERANCE * scale);
    boolean differs =
        worst.size() >= LASTING_SCRAPES || (error > MAX_EXPLAINED_ERROR && worst.size() > 1);
    boolean varies =
        !worst.isEmpty() || Math.max(spread(recorded), spread(simulated)) > resolution / 2;
    String mismatch = differs ? describe(worst) : "";
    return new ComparedSeries(
        signal.name(), signal.node(), signal.unit(), recorded, simulated, error, varies, mismatch);
  }

  /** The second largest recorded magnitude, so that one spike does not hide other differences. */
  private double magnitude() {
    double[] sorted =
        recorded.stream().mapToDouble(each -> Math.abs(each.value())).sorted().toArray();
    return sorted[Math.max(0, sorted.length - 2)];
  }

  private static double spread(List<Point> points) {
    var statistics = points.stream().mapToDouble(Point::value).summaryStatistics();
    return statistics.getMax() - statistics.getMin();
  }

  /** The longest run of scrapes at which one curve exceeds the other by more than the tolerance. */
  private List<Pair> worstRun(double tolerance) {
    List<Pair> worst = List.of();
    int start = 0;
    for (int i = 0; i < pairs.size(); i++) {
      if (i > 0 && pairs.get(i).isAbove() != pairs.get(i - 1).isAbove()) {
        start = i;
      }
      if (pairs.get(i).difference() <= tolerance) {
        start = i + 1;
      } else if (i + 1 - start > worst.size()) {
        worst = pairs.subList(start, i + 1);
      }
    }
    return worst;
  }

  private String describe(List<Pair> run) {
    return "%s on %s: recorded %s, simulated %s, on average from %s to %s."
        .formatted(
            signal.name(),
            signal.node(),
            mean(run, Pair::recorded),
            mean(run, Pair::simulated),
            Units.time(run.get(0).atMillis()),
            Units.time(run.get(run.size() - 1).atMillis()));
  }

  private String mean(List<Pair> run, ToDoubleFunction<Pair> value) {
    double mean = run.stream().mapToDouble(value).average().orElseThrow();
    return signal.unit().equals("s") ? Units.duration(mean) : Units.number(mean) + signal.unit();
  }
}
