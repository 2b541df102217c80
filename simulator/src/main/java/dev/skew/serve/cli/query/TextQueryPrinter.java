package dev.skew.serve.cli.query;

import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.promql.PromqlResult.Matrix;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.promql.PromqlResult.Scalar;
import dev.skew.observe.promql.PromqlResult.Text;
import dev.skew.observe.promql.PromqlResult.Vector;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.serve.cli.console.Console;
import java.io.PrintStream;
import java.time.Instant;

/** Prints query results as text tables. */
final class TextQueryPrinter implements QueryPrinter {

  private final Console console;
  private final PrintStream out;
  private final boolean showsExpressions;

  /**
   * @param showsExpressions whether to print each expression above its result
   */
  TextQueryPrinter(Console console, boolean showsExpressions) {
    this.console = console;
    this.out = console.out();
    this.showsExpressions = showsExpressions;
  }

  @Override
  public void printResult(String expression, PromqlResult result) {
    if (showsExpressions) {
      out.println(console.paint(Console.Paint.STRONG, expression));
    }
    if (result instanceof Scalar scalar) {
      out.println(FloatText.plain(scalar.value()));
    } else if (result instanceof Text text) {
      out.println(text.value());
    } else if (result instanceof Vector vector) {
      printVector(vector);
    } else if (result instanceof Matrix matrix) {
      printMatrix(matrix);
    }
    if (showsExpressions) {
      out.println();
    }
  }

  @Override
  public void printError(String expression, PromqlException reason) {}

  private void printVector(Vector vector) {
    noteIfEmpty(vector.samples().isEmpty());
    int width = 0;
    for (Sample sample : vector.samples()) {
      width = Math.max(width, sample.labels().toString().length());
    }
    for (Sample sample : vector.samples()) {
      String labels = sample.labels().toString();
      out.println(
          labels + " ".repeat(width - labels.length() + 2) + FloatText.plain(sample.value()));
    }
  }

  private void printMatrix(Matrix matrix) {
    noteIfEmpty(matrix.series().isEmpty());
    for (Points series : matrix.series()) {
      out.println(series.labels());
      for (int i = 0; i < series.samples().size(); i++) {
        Instant at = Instant.ofEpochMilli(series.samples().millisAt(i));
        out.println("  " + at + "  " + FloatText.plain(series.samples().valueAt(i)));
      }
    }
  }

  private void noteIfEmpty(boolean isEmpty) {
    if (isEmpty) {
      out.println(console.paint(Console.Paint.FAINT, "no series"));
    }
  }
}
