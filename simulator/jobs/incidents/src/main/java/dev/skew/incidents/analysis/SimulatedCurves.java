package dev.skew.incidents.analysis;

import dev.skew.incidents.analysis.Curve.Line;
import dev.skew.incidents.analysis.Curve.Point;
import dev.skew.incidents.document.Documents;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Samples;
import dev.skew.rehearse.measure.ClientTraffic;
import dev.skew.rehearse.monitor.Monitoring;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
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

  /** The notable charts of the replay, with the lines of a second run as the what-if. */
  static List<Curve> of(MonitoredRun... runs) {
    Map<String, Curve> curves = new LinkedHashMap<>();
    for (int run = 0; run < runs.length; run++) {
      String source = run == 0 ? Curve.SIMULATED : Curve.WHAT_IF;
      ClientTraffic traffic = runs[run].overview().traffic();
      for (var each : traffic.byOperation().entrySet()) {
        Line line = line(source, traffic, i -> each.getValue().availability(i, i + 1));
        add(curves, "Availability of " + each.getKey(), "share", line);
      }
      for (var each : traffic.byOperation().entrySet()) {
        Line line = line(source, traffic, i -> each.getValue().p99Millis(i) / 1e3);
        add(curves, "Latency of successful " + each.getKey() + ", p99", "seconds", line);
      }
      Monitoring monitoring = runs[run].monitoring();
      long window = Math.max(10, 4 * monitoring.profile().longestScrapeInterval().toSeconds());
      for (Query each : QUERIES) {
        String query = each.query().replace("$window", window + "s");
        for (List<Point> points : range(runs[run], monitoring.builtInQueries().adapt(query))) {
          add(curves, each.name(), each.unit(), new Line(source, points));
        }
      }
    }
    return curves.values().stream().filter(SimulatedCurves::isNotable).toList();
  }

  private static void add(Map<String, Curve> curves, String name, String unit, Line line) {
    curves
        .computeIfAbsent(name, any -> new Curve(name, unit, "", new ArrayList<>()))
        .lines()
        .add(line);
  }

  private static boolean isNotable(Curve curve) {
    DoubleSummaryStatistics values = curve.range();
    return values.getCount() > 0
        && QUERIES.stream()
            .filter(query -> query.name().equals(curve.name()))
            .allMatch(query -> values.getMax() - values.getMin() >= query.minRange());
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
