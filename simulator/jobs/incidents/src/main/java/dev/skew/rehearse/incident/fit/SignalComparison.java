package dev.skew.rehearse.incident.fit;

import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Signal;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares a recorded signal with a simulated one that was sampled at the same times.
 *
 * @param excess the excess of the recorded over the simulated value, at the times that both have
 */
record SignalComparison(Signal signal, Curve simulated, Curve excess) {
  /** A difference is lasting if it exceeds this fraction of the scale for this many scrapes. */
  private static final double TOLERANCE = 0.3;

  private static final int LASTING_SCRAPES = 3;
  private static final double MAX_EXPLAINED_ERROR = 0.3;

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
        Curve excess = each.curve().with(other.curve(), (recording, run) -> recording - run);
        if (!excess.isEmpty()) {
          series.add(new SignalComparison(each, other.curve(), excess).result(resolution));
        }
      }
    }
    series.sort(
        Comparator.comparing((ComparedSeries each) -> !each.varies())
            .thenComparing(ComparedSeries::explained)
            .thenComparingDouble(each -> -each.error()));
    return series;
  }

  private static List<Point> points(Curve curve) {
    return IntStream.range(0, curve.size())
        .mapToObj(i -> new Point(curve.time(i), curve.value(i)))
        .toList();
  }

  private ComparedSeries result(double resolution) {
    double scale = Math.max(resolution, magnitude());
    Curve recorded = signal.curve();
    Curve fractions = excess.map(each -> Math.min(1, Math.abs(each) / scale));
    double error = Math.sqrt(fractions.values().map(each -> each * each).average().orElseThrow());
    Optional<Episode> worst = worstRun(TOLERANCE * scale);
    boolean varies =
        worst.isPresent() || Math.max(spread(recorded), spread(simulated)) > resolution / 2;
    int lasting = error > MAX_EXPLAINED_ERROR ? 2 : LASTING_SCRAPES;
    String mismatch = worst.filter(run -> run.samples() >= lasting).map(this::describe).orElse("");
    return new ComparedSeries(
        signal.name(),
        signal.node(),
        signal.unit(),
        points(recorded),
        points(simulated),
        error,
        varies,
        mismatch);
  }

  /** The second largest recorded magnitude, so that one spike does not hide other differences. */
  private double magnitude() {
    double[] sorted = signal.curve().values().map(Math::abs).sorted().toArray();
    return sorted[Math.max(0, sorted.length - 2)];
  }

  private static double spread(Curve curve) {
    return curve.max() - curve.quantile(0);
  }

  /** The longest run of scrapes at which one curve exceeds the other by more than the tolerance. */
  private Optional<Episode> worstRun(double tolerance) {
    return Stream.of(excess, excess.map(each -> -each))
        .flatMap(side -> side.episodes(each -> each > tolerance).stream())
        .min(
            Comparator.comparingInt((Episode run) -> -run.samples()).thenComparing(Episode::first));
  }

  private String describe(Episode run) {
    return "%s on %s: recorded %s, simulated %s, on average %s."
        .formatted(
            signal.name(),
            signal.node(),
            mean(signal.curve(), run),
            mean(simulated, run),
            run.fromTo());
  }

  private String mean(Curve curve, Episode run) {
    double mean =
        excess.during(run).compute(time -> curve.at(time, 0)).values().average().orElseThrow();
    return signal.unit().equals("s") ? Units.duration(mean) : Units.number(mean) + signal.unit();
  }
}
