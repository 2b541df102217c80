package dev.skew.observe.promql;

import dev.skew.observe.promql.PromqlResult.Matrix;
import dev.skew.observe.promql.PromqlResult.Points;
import dev.skew.observe.promql.PromqlResult.Sample;
import dev.skew.observe.promql.Value.Scalar;
import dev.skew.observe.promql.Value.Text;
import dev.skew.observe.promql.Value.Vector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.SeriesSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Parses and evaluates PromQL. */
public final class PromqlEngine {

  private final PromqlOptions options;

  public PromqlEngine(PromqlOptions options) {
    this.options = options;
  }

  /**
   * Parses and type-checks an expression.
   *
   * @throws PromqlParseException with the first error and its position
   */
  public Expr parse(String expression) {
    return Parser.parse(expression, options.mode());
  }

  /**
   * Parses a series selector: a metric name, matchers in braces, or both.
   *
   * @throws PromqlParseException if the text is anything else
   */
  public List<LabelMatcher> parseSelector(String text) {
    if (parse(text) instanceof Expr.VectorSelector selector && selector.shift().isNone()) {
      return selector.allMatchers();
    }
    throw PromqlParseException.at(0, text, "expected a series selector");
  }

  /** Formats an expression in a canonical form that parses back to an equal expression. */
  public static String format(Expr expression) {
    return Printer.print(expression);
  }

  /** The signature of a function of Prometheus 3. */
  public static Signature function(String name) {
    return Objects.requireNonNull(Signatures.of(name, Mode.V3), name);
  }

  public static ValueType typeOf(Expr expression) {
    return TypeChecker.typeOf(expression);
  }

  /**
   * Evaluates an instant query.
   *
   * @param atMillis the time since the epoch
   * @throws PromqlQueryException if evaluation fails
   */
  public PromqlResult instant(Expr expression, SeriesSource source, long atMillis) {
    Steps steps = Steps.once(atMillis);
    Evaluator evaluator = new Evaluator(options, source, atMillis, atMillis);
    if (typeOf(expression) == ValueType.MATRIX) {
      return rawSamples(expression, evaluator, steps);
    }
    Value value = evaluator.evaluate(expression, steps);
    if (value instanceof Scalar scalar) {
      return new PromqlResult.Scalar(atMillis, scalar.values()[0]);
    }
    if (value instanceof Text text) {
      return new PromqlResult.Text(atMillis, text.text());
    }
    List<Sample> samples = new ArrayList<>();
    for (Column each : dropDelayedNames((Vector) value).columns()) {
      samples.add(new Sample(each.labels(), atMillis, each.values()[0]));
    }
    return new PromqlResult.Vector(samples);
  }

  /**
   * Evaluates a range query, including both ends.
   *
   * @throws PromqlRangeException if the range or the expression's type is invalid
   * @throws PromqlQueryException if evaluation fails
   */
  public Matrix range(
      Expr expression, SeriesSource source, long startMillis, long endMillis, long stepMillis) {
    return range(expression, source, new PromqlRange(startMillis, endMillis, stepMillis));
  }

  /** Evaluates a range query whose range and result use the caller's clock. */
  public Matrix range(Expr expression, SeriesSource source, PromqlRange range) {
    validateRange(expression, range);
    Steps steps = Steps.of(range);
    Evaluator evaluator =
        new Evaluator(options, source, steps.firstMillis(), range.seriesEndMillis());
    Value value = evaluator.evaluate(expression, steps);
    if (value instanceof Scalar scalar) {
      return new Matrix(List.of(points(Labels.EMPTY, scalar.values(), range)));
    }
    List<Points> series = new ArrayList<>();
    for (Column each : dropDelayedNames((Vector) value).columns()) {
      series.add(points(each.labels(), each.values(), range));
    }
    series.sort(Comparator.comparing(Points::labels));
    return new Matrix(series);
  }

  private void validateRange(Expr expression, PromqlRange range) {
    if (range.endMillis() < range.startMillis()) {
      throw new PromqlRangeException("end", "end timestamp must not be before start time");
    }
    if (range.stepMillis() <= 0) {
      throw new PromqlRangeException(
          "step",
          "zero or negative query resolution step widths are not accepted."
              + " Try a positive integer");
    }
    // As in Prometheus, the point at the start does not count toward the limit.
    if (range.steps() - 1 > options.limits().points()) {
      throw new PromqlRangeException(
          "",
          "exceeded maximum resolution of %,d points per timeseries."
                  .formatted(options.limits().points())
              + " Try decreasing the query resolution (?step=XX)");
    }
    ValueType type = typeOf(expression);
    if (type == ValueType.MATRIX || type == ValueType.STRING) {
      throw new PromqlRangeException(
          "query",
          "invalid expression type %s for range query, must be Scalar or instant Vector"
              .formatted(Quotes.quote(type.words())));
    }
  }

  /** A top-level range selector returns its raw samples. */
  private static Matrix rawSamples(Expr expression, Evaluator evaluator, Steps steps) {
    List<Samples> windows = new ArrayList<>();
    RangeFunction capture =
        window -> {
          evaluator.budget().addSamples(window.pastSize());
          Samples samples = new Samples(window.size());
          for (int i = 0; i < window.size(); i++) {
            samples.add(window.millis(i), window.value(i));
          }
          windows.add(samples);
          return 1;
        };
    List<Column> columns = evaluator.selectors().overWindows(expression, steps, capture);
    List<Points> series = new ArrayList<>();
    for (Column each : columns) {
      if (each.isPresentAt(0)) {
        series.add(new Points(each.labels(), windows.get(series.size())));
      }
    }
    return new Matrix(series);
  }

  private Vector dropDelayedNames(Vector vector) {
    if (vector.columns().stream().noneMatch(Column::dropsName)) {
      return vector;
    }
    ColumnBuilder columns = new ColumnBuilder(/* delaysNames= */ false);
    for (Column each : vector.columns()) {
      Labels labels = each.dropsName() ? each.labels().withoutName() : each.labels();
      columns.add(labels, each.values(), /* dropsName= */ false);
    }
    return columns.build();
  }

  private static Points points(Labels labels, double[] values, PromqlRange range) {
    Samples present = new Samples(values.length);
    for (int i = 0; i < values.length; i++) {
      if (Column.isPresent(values[i])) {
        present.add(range.millisAt(i), values[i]);
      }
    }
    return new Points(labels, present);
  }
}
