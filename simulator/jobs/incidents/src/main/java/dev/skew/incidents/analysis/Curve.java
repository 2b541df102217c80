package dev.skew.incidents.analysis;

import dev.skew.incidents.document.Documents;
import dev.skew.kernel.Batches;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One chart: the lines of one quantity.
 *
 * @param unit {@code share}, {@code seconds}, {@code per-second}, {@code count} or empty
 * @param note how well the lines agree, or why one is missing; may be empty
 */
public record Curve(String name, String unit, String note, List<Line> lines) {

  static final String RECORDED = "recorded";
  static final String SIMULATED = "simulated";
  static final String WHAT_IF = "what-if";

  /** More than a chart can show. */
  private static final int MAX_POINTS = 400;

  /** A sample at a virtual second; the value is null in a gap. */
  public record Point(double at, @Nullable Double value) {

    static Point of(long atNanos, double value) {
      return new Point(Documents.seconds(atNanos), Double.isFinite(value) ? value : null);
    }
  }

  public record Line(String source, List<Point> points) {

    /** Downsamples a long series, keeping the extremes and gaps of each bucket. */
    static Line of(String source, List<Point> points) {
      if (points.size() <= MAX_POINTS) {
        return new Line(source, points);
      }
      List<Point> kept = new ArrayList<>();
      int bucketSize = 3 * points.size() / MAX_POINTS + 1;
      Batches.of(points, bucketSize).forEach(bucket -> kept.addAll(extremes(bucket)));
      return new Line(source, kept);
    }

    private static List<Point> extremes(List<Point> points) {
      DoubleSummaryStatistics range = Curve.range(points.stream());
      Map<@Nullable Double, Point> first = new LinkedHashMap<>();
      for (Point point : points) {
        Double value = point.value();
        if (value == null || value == range.getMin() || value == range.getMax()) {
          first.putIfAbsent(value, point);
        }
      }
      return List.copyOf(first.values());
    }
  }

  /** The values of all its lines. */
  DoubleSummaryStatistics range() {
    return range(lines.stream().flatMap(line -> line.points().stream()));
  }

  private static DoubleSummaryStatistics range(Stream<Point> points) {
    var values = points.flatMap(point -> Stream.ofNullable(point.value()));
    return values.mapToDouble(Double::doubleValue).summaryStatistics();
  }
}
