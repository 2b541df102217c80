package dev.skew.serve.cli.query;

import dev.skew.kernel.text.Paint;
import dev.skew.observe.exposition.QueryJson;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Matrix;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.promql.PromqlResult.Scalar;
import dev.skew.observe.promql.PromqlResult.Text;
import dev.skew.observe.promql.PromqlResult.Vector;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.serve.cli.console.Console;
import java.time.Instant;

/**
 * Prints query results as text tables, or as one line of JSON per expression.
 *
 * @param showsExpressions whether to print each expression above its table
 */
record QueryPrinter(Console console, boolean isJson, boolean showsExpressions) {

  void printResult(String expression, PromqlResult result) {
    if (isJson) {
      console.printJson(QueryJson.of(result));
      return;
    }
    if (showsExpressions) {
      console.println(console.paint(Paint.STRONG, expression));
    }
    if (result instanceof Scalar scalar) {
      console.println(FloatText.plain(scalar.value()));
    } else if (result instanceof Text text) {
      console.println(text.value());
    } else if (result instanceof Vector vector) {
      printVector(vector);
    } else if (result instanceof Matrix matrix) {
      printMatrix(matrix);
    }
    if (showsExpressions) {
      console.println();
    }
  }

  /** JSON has a line for a failed query too, so that output lines match input lines. */
  void printError(String expression, PromqlException reason) {
    console.err().println(expression + ": " + reason.getMessage());
    if (isJson) {
      String type = reason instanceof PromqlParseException ? "bad_data" : "execution";
      console.printJson(json -> json.put("errorType", type).put("error", reason.getMessage()));
    }
  }

  private void printVector(Vector vector) {
    noteIfEmpty(vector.samples().isEmpty());
    int width =
        vector.samples().stream()
            .mapToInt(each -> each.labels().toString().length())
            .max()
            .orElse(0);
    for (Sample sample : vector.samples()) {
      String labels = sample.labels().toString();
      console.println(
          labels + " ".repeat(width - labels.length() + 2) + FloatText.plain(sample.value()));
    }
  }

  private void printMatrix(Matrix matrix) {
    noteIfEmpty(matrix.series().isEmpty());
    for (Points series : matrix.series()) {
      console.println(series.labels());
      for (int i = 0; i < series.samples().size(); i++) {
        Instant at = Instant.ofEpochMilli(series.samples().millisAt(i));
        console.println("  " + at + "  " + FloatText.plain(series.samples().valueAt(i)));
      }
    }
  }

  private void noteIfEmpty(boolean isEmpty) {
    if (isEmpty) {
      console.println(console.paint(Paint.FAINT, "no series"));
    }
  }
}
