package dev.skew.serve.incident;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Samples;
import dev.skew.rehearse.measure.ClientTraffic;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.serve.incident.Curve.Line;
import dev.skew.serve.incident.Curve.Point;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The standard charts of a run: client availability and latency, and the main metrics of its
 * systems.
 */
final class SimulatedCurves {

  private static final int STEPS = 180;

  /**
   * An entry of {@code curves.json}.
   *
   * @param minRange the chart is left out if its values vary by less
   */
  record Query(String name, String unit, double minRange, String query) {}

  private static final List<Query> QUERIES =
      List.of(
          Documents.read(BundledText.read(SimulatedCurves.class, "curves.json"), Query[].class));

  private SimulatedCurves() {}

  /** All charts that have data. Apply {@link #notable} after overlaying runs. */
  static List<Curve> of(MonitoredRun outcome, String source) {
    List<Curve> curves = new ArrayList<>(clients(outcome.overview().traffic(), source));
    Monitoring monitoring = outcome.monitoring();
    String window =
        Math.max(10, 4 * monitoring.profile().longestScrapeInterval().toSeconds()) + "s";
    for (Query each : QUERIES) {
      String query = monitoring.builtInQueries().adapt(each.query().replace("$window", window));
      for (List<Point> points : range(outcome, query)) {
        curves.add(new Curve(each.name(), each.unit(), "", List.of(new Line(source, points))));
      }
    }
    return curves;
  }

  static List<Curve> notable(List<Curve> curves) {
    return curves.stream().filter(SimulatedCurves::isNotable).toList();
  }

  private static boolean isNotable(Curve curve) {
    DoubleSummaryStatistics values = curve.range();
    return values.getCount() > 0
        && QUERIES.stream()
            .filter(query -> query.name().equals(curve.name()))
            .allMatch(query -> values.getMax() - values.getMin() >= query.minRange());
  }

  private static List<Curve> clients(ClientTraffic traffic, String source) {
    List<Curve> curves = new ArrayList<>();
    for (var each : traffic.byOperation().entrySet()) {
      ClientTraffic.Series series = each.getValue();
      Line line = line(source, traffic, i -> series.availability(i, i + 1));
      curves.add(new Curve("Availability of " + each.getKey(), "share", "", List.of(line)));
    }
    for (var each : traffic.byOperation().entrySet()) {
      Line line = line(source, traffic, i -> each.getValue().p99Millis(i) / 1e3);
      String name = "Latency of successful " + each.getKey() + ", p99";
      curves.add(new Curve(name, "seconds", "", List.of(line)));
    }
    return curves;
  }

  private static Line line(String source, ClientTraffic traffic, IntToDoubleFunction value) {
    long step = traffic.intervalNanos();
    return new Line(
        source,
        IntStream.range(0, ClientTraffic.INTERVALS)
            .mapToObj(i -> Point.of(i * step + step / 2, value.applyAsDouble(i)))
            .toList());
  }

  /**
   * Each series of a query over the whole run, without the first scrape interval, in which targets
   * appear one by one.
   */
  static List<List<Point>> range(MonitoredRun outcome, String query) {
    Monitoring monitoring = outcome.monitoring();
    long end = monitoring.millisAt(outcome.report().virtualNanos());
    long start = monitoring.millisAt(monitoring.profile().longestScrapeInterval().toNanos());
    if (end <= start) {
      return List.of();
    }
    long step = Math.max(1, (end - start) / STEPS);
    PromqlEngine engine = monitoring.engine();
    List<List<Point>> all = new ArrayList<>();
    for (PromqlResult.Points series :
        engine.range(engine.parse(query), monitoring.series(), start, end, step).series()) {
      Map<Long, Point> points = new TreeMap<>();
      for (long at = start; at <= end; at += step) {
        points.put(at, Point.of(outcome.nanosAt(at), Double.NaN));
      }
      Samples samples = series.samples();
      for (int i = 0; i < samples.size(); i++) {
        long at = samples.millisAt(i);
        points.put(at, Point.of(outcome.nanosAt(at), samples.valueAt(i)));
      }
      all.add(List.copyOf(points.values()));
    }
    return all;
  }
}
