package dev.skew.runs.report;

import dev.skew.rehearse.measure.ClientTraffic;
import dev.skew.runs.result.DisplayText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The SVG geometry of a line chart of client traffic. */
record Chart(String title, List<Tick> ticks, List<Line> lines) {
  private static final int LEFT = 190;
  private static final int WIDTH = 680;
  private static final int BOTTOM = 130;
  private static final int HEIGHT = 120;
  private static final int DIVISIONS = 4;

  record Tick(long position, String label) {}

  record Point(long x, long y, String label) {}

  record Line(String name, String path, List<Point> points) {}

  /** Plots one line per operation, with a gap where a value is NaN. */
  static Chart of(
      String title,
      String unit,
      ClientTraffic traffic,
      Function<ClientTraffic.Series, IntToDoubleFunction> measure) {
    Map<String, double[]> series = new LinkedHashMap<>();
    for (var each : traffic.byOperation().entrySet()) {
      IntToDoubleFunction value = measure.apply(each.getValue());
      series.put(
          each.getKey(), IntStream.range(0, ClientTraffic.INTERVALS).mapToDouble(value).toArray());
    }
    DoubleStream all = series.values().stream().flatMapToDouble(Arrays::stream);
    BigDecimal step = roundStep(all.filter(value -> value > 0).max().orElse(1) / DIVISIONS);
    List<Tick> ticks = new ArrayList<>();
    for (int i = 0; i <= DIVISIONS; i++) {
      String value = step.multiply(BigDecimal.valueOf(i)).stripTrailingZeros().toPlainString();
      ticks.add(new Tick(y((double) i / DIVISIONS), value + " " + unit));
    }
    List<Line> lines = new ArrayList<>();
    series.forEach(
        (name, values) ->
            lines.add(
                line(name, values, step.doubleValue() * DIVISIONS, unit, traffic.intervalNanos())));
    return new Chart(title, ticks, lines);
  }

  private static Line line(
      String name, double[] values, double max, String unit, long intervalNanos) {
    StringBuilder path = new StringBuilder();
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      if (!Double.isNaN(values[i])) {
        String time = DisplayText.shortClock(i * intervalNanos);
        String label = String.format(Locale.ROOT, "%s at %s: %.2f %s", name, time, values[i], unit);
        Point point = new Point(x((i + 0.5) / values.length), y(values[i] / max), label);
        boolean continues = i > 0 && !Double.isNaN(values[i - 1]);
        path.append(continues ? "L" : "M").append(point.x()).append(' ').append(point.y());
        points.add(point);
      }
    }
    return new Line(name, path.toString(), points);
  }

  /** The smallest of 1, 2, 2.5 and 5 times a power of ten that is at least {@code min}. */
  private static BigDecimal roundStep(double min) {
    int exponent = (int) Math.floor(StrictMath.log10(min));
    return Stream.of("1", "2", "2.5", "5", "10", "20")
        .map(digits -> new BigDecimal(digits).scaleByPowerOfTen(exponent))
        .filter(step -> step.doubleValue() >= min)
        .findFirst()
        .orElseThrow();
  }

  static List<Tick> timeAxis(long durationNanos) {
    return IntStream.rangeClosed(0, DIVISIONS)
        .mapToObj(
            i ->
                new Tick(
                    x((double) i / DIVISIONS),
                    DisplayText.shortClock(durationNanos / DIVISIONS * i)))
        .toList();
  }

  /** The horizontal position of a fraction of the run. */
  static long x(double fraction) {
    return LEFT + Math.round(fraction * WIDTH);
  }

  private static long y(double fraction) {
    return BOTTOM - Math.round(fraction * HEIGHT);
  }
}
