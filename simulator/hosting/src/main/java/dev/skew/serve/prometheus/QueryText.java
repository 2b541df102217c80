package dev.skew.serve.prometheus;

import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Matrix;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.promql.PromqlResult.Scalar;
import dev.skew.observe.promql.PromqlResult.Text;
import dev.skew.observe.promql.PromqlResult.Vector;
import dev.skew.observe.telemetry.FloatText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The result of a query as text. */
public final class QueryText {
  public static final String NO_SERIES = "no series";

  private QueryText() {}

  /** Empty if the result has no series. */
  public static List<String> lines(PromqlResult result) {
    if (result instanceof Scalar scalar) {
      return List.of(FloatText.plain(scalar.value()));
    }
    if (result instanceof Text text) {
      return List.of(text.value());
    }
    return result instanceof Vector vector ? ofVector(vector) : ofMatrix((Matrix) result);
  }

  private static List<String> ofVector(Vector vector) {
    int width =
        vector.samples().stream()
            .mapToInt(each -> each.labels().toString().length())
            .max()
            .orElse(0);
    List<String> lines = new ArrayList<>();
    for (Sample sample : vector.samples()) {
      String labels = sample.labels().toString();
      lines.add(labels + " ".repeat(width - labels.length() + 2) + FloatText.plain(sample.value()));
    }
    return lines;
  }

  private static List<String> ofMatrix(Matrix matrix) {
    List<String> lines = new ArrayList<>();
    for (Points series : matrix.series()) {
      lines.add(series.labels().toString());
      for (int i = 0; i < series.samples().size(); i++) {
        Instant at = Instant.ofEpochMilli(series.samples().millisAt(i));
        lines.add("  " + at + "  " + FloatText.plain(series.samples().valueAt(i)));
      }
    }
    return lines;
  }
}
