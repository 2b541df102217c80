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

/** Answers as tables for people. */
final class TextAnswers implements QueryAnswers {

  private final Console console;
  private final PrintStream out;
  private final boolean areMany;

  /**
   * Writes to the console.
   *
   * @param areMany whether each answer needs its question above it
   */
  TextAnswers(Console console, boolean areMany) {
    this.console = console;
    this.out = console.out();
    this.areMany = areMany;
  }

  @Override
  public void answer(String expression, PromqlResult result) {
    if (areMany) {
      out.println(console.paint(Console.Paint.STRONG, expression));
    }
    if (result instanceof Scalar scalar) {
      out.println(FloatText.plain(scalar.value()));
    } else if (result instanceof Text text) {
      out.println(text.value());
    } else if (result instanceof Vector vector) {
      vector(vector);
    } else if (result instanceof Matrix matrix) {
      matrix(matrix);
    }
    if (areMany) {
      out.println();
    }
  }

  @Override
  public void refusal(String expression, PromqlException reason) {}

  private void vector(Vector vector) {
    nothing(vector.samples().isEmpty());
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

  private void matrix(Matrix matrix) {
    nothing(matrix.series().isEmpty());
    for (Points series : matrix.series()) {
      out.println(series.labels());
      for (int i = 0; i < series.samples().size(); i++) {
        Instant at = Instant.ofEpochMilli(series.samples().millisAt(i));
        out.println("  " + at + "  " + FloatText.plain(series.samples().valueAt(i)));
      }
    }
  }

  private void nothing(boolean isEmpty) {
    if (isEmpty) {
      out.println(console.paint(Console.Paint.FAINT, "no series"));
    }
  }
}
