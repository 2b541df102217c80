package dev.skew.observe.promql;

import dev.skew.observe.promql.PromqlResult.Matrix;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.promql.PromqlScript.Evaluate;
import dev.skew.observe.promql.PromqlScript.Expected;
import dev.skew.observe.promql.PromqlScript.Grid;
import dev.skew.observe.promql.PromqlScript.Row;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares query results with a script's expectations, and describes differences. */
final class ResultComparison {

  private static final double TOLERANCE = 1e-6;

  private ResultComparison() {}

  /** Describes the mismatch in an instant query's result; null if it matches. */
  static @Nullable String mismatch(Expected expected, PromqlResult actual) {
    if (expected.rangeVector() != null) {
      return actual instanceof Matrix matrix
          ? mismatch(expected, expected.rangeVector(), matrix)
          : "expected a range vector, got a different result type";
    }
    if (actual instanceof PromqlResult.Scalar scalar) {
      Double number = expected.scalar();
      boolean isMatch = number != null && isNear(number, scalar.value());
      return isMatch ? null : "expected " + format(expected) + ", got scalar " + scalar.value();
    }
    if (actual instanceof PromqlResult.Text text) {
      boolean isMatch = text.value().equals(expected.text());
      return isMatch ? null : "expected " + format(expected) + ", got string " + text.value();
    }
    if (actual instanceof PromqlResult.Vector vector) {
      boolean isMatch =
          expected.scalar() == null && expected.text() == null && matches(expected, vector);
      return isMatch ? null : "expected " + format(expected) + ", got " + format(vector);
    }
    return "got a range vector; add 'expect range vector from START to END step STEP'";
  }

  private static boolean matches(Expected expected, PromqlResult.Vector actual) {
    if (expected.rows().size() != actual.samples().size()) {
      return false;
    }
    if (expected.isOrdered()) {
      for (int i = 0; i < actual.samples().size(); i++) {
        if (!isSame(expected.rows().get(i), actual.samples().get(i))) {
          return false;
        }
      }
      return true;
    }
    Map<Labels, Row> rows =
        expected.rows().stream()
            .collect(Collectors.toMap(Row::labels, row -> row, (one, other) -> other));
    return actual.samples().stream().allMatch(each -> isSame(rows.remove(each.labels()), each));
  }

  private static boolean isSame(@Nullable Row row, Sample sample) {
    return row != null
        && row.labels().equals(sample.labels())
        && row.values().length == 1
        && isNear(row.values()[0], sample.value());
  }

  /** Describes the mismatch in a range query's result; null if it matches. */
  static @Nullable String mismatch(Evaluate evaluate, Matrix actual) {
    Grid grid = new Grid(evaluate.startMillis(), evaluate.endMillis(), evaluate.stepMillis());
    return mismatch(evaluate.expected(), grid, actual);
  }

  private static @Nullable String mismatch(Expected answer, Grid grid, Matrix actual) {
    Map<Labels, double[]> expected = new HashMap<>();
    answer.rows().forEach(row -> expected.put(row.labels(), row.values()));
    boolean isMatch = expected.size() == actual.series().size();
    for (Points series : actual.series()) {
      double[] values = expected.get(series.labels());
      isMatch = isMatch && values != null && isSame(values, series, grid);
    }
    return isMatch ? null : "expected " + format(answer) + ", got " + format(actual);
  }

  private static boolean isSame(double[] expected, Points actual, Grid grid) {
    int next = 0;
    for (int i = 0; i < expected.length; i++) {
      long millis = grid.startMillis() + i * grid.stepMillis();
      if (Column.isAbsent(expected[i])) {
        continue;
      }
      if (millis > grid.endMillis()
          || next == actual.samples().size()
          || actual.samples().millisAt(next) != millis
          || !isNear(expected[i], actual.samples().valueAt(next))) {
        return false;
      }
      next++;
    }
    return next == actual.samples().size();
  }

  private static boolean isNear(double expected, double actual) {
    return AlmostEqual.isNear(expected, actual, TOLERANCE);
  }

  private static String format(Expected answer) {
    if (answer.scalar() != null) {
      return "scalar " + answer.scalar();
    }
    if (answer.text() != null) {
      return "string " + answer.text();
    }
    return answer.rows().stream()
        .map(row -> row.labels() + " " + format(row.values()))
        .collect(Collectors.joining("; ", "[", "]"));
  }

  private static String format(double[] values) {
    return Arrays.stream(values)
        .mapToObj(value -> Column.isAbsent(value) ? "_" : Numbers.format(value))
        .collect(Collectors.joining(" "));
  }

  private static String format(PromqlResult.Vector vector) {
    return vector.samples().stream()
        .map(each -> each.labels() + " " + Numbers.format(each.value()))
        .collect(Collectors.joining("; ", "[", "]"));
  }

  static String format(Matrix matrix) {
    List<String> series = new ArrayList<>();
    for (Points each : matrix.series()) {
      List<String> points = new ArrayList<>();
      for (int i = 0; i < each.samples().size(); i++) {
        points.add(Numbers.format(each.samples().valueAt(i)) + "@" + each.samples().millisAt(i));
      }
      series.add(each.labels() + " " + String.join(" ", points));
    }
    return "[" + String.join("; ", series) + "]";
  }
}
