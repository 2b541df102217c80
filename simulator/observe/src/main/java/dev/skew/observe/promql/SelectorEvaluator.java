package dev.skew.observe.promql;

import dev.skew.observe.promql.Expr.MatrixSelector;
import dev.skew.observe.promql.Expr.Shift;
import dev.skew.observe.promql.Expr.Subquery;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.Value.Vector;
import dev.skew.observe.telemetry.Samples;
import java.util.ArrayList;
import java.util.List;

/** Evaluates instant selectors, range selectors and subqueries. */
final class SelectorEvaluator {

  /** History is computed instead of loaded, so it counts toward the limit as it is read. */
  private static final int READS_PER_SAMPLE = 8;

  private final Evaluator evaluator;
  private final SampleCache cache;
  private final long queryStartMillis;
  private final long queryEndMillis;
  private final QueryBudget budget;
  private final PromqlOptions options;

  /**
   * @param queryStartMillis the value of {@code @ start()}
   * @param queryEndMillis the value of {@code @ end()}
   */
  SelectorEvaluator(
      Evaluator evaluator, SampleCache cache, long queryStartMillis, long queryEndMillis) {
    this.evaluator = evaluator;
    this.cache = cache;
    this.queryStartMillis = queryStartMillis;
    this.queryEndMillis = queryEndMillis;
    this.budget = evaluator.budget();
    this.options = evaluator.options();
  }

  /** The part of the latest sample to return. */
  private enum Part {
    VALUE,
    SECONDS
  }

  Vector instant(VectorSelector selector, Steps steps) {
    return newest(selector, steps, Part.VALUE);
  }

  /** Returns the timestamps of the samples instead of their values. */
  Vector timestamps(VectorSelector selector, Steps steps) {
    return newest(selector, steps, Part.SECONDS);
  }

  private Vector newest(VectorSelector selector, Steps steps, Part part) {
    long first = referenceMillis(selector.shift(), steps.firstMillis());
    long last = referenceMillis(selector.shift(), steps.lastMillis());
    List<SeriesSamples> series =
        cache.read(selector.allMatchers(), first - options.lookbackMillis(), last);
    budget.addSamples((long) series.size() * steps.count());
    List<Column> columns = new ArrayList<>(series.size());
    for (SeriesSamples each : series) {
      budget.checkDeadline();
      double[] values = newest(each.samples(), selector.shift(), steps, part);
      if (!Column.isEmpty(values)) {
        columns.add(new Column(each.labels(), values, /* dropsName= */ false));
      }
    }
    return new Vector(columns);
  }

  private double[] newest(Samples samples, Shift shift, Steps steps, Part part) {
    long lookback = options.lookbackMillis() - (options.mode().isLeftOpen() ? 1 : 0);
    double[] values = new double[steps.count()];
    int next = 0;
    for (int i = 0; i < values.length; i++) {
      long reference = referenceMillis(shift, steps.millisAt(i));
      next = samples.countUpTo(reference, next);

      int newest = next - 1;
      boolean isPresent =
          newest >= 0
              && reference - samples.millisAt(newest) <= lookback
              && !Samples.isStale(samples.valueAt(newest));
      if (!isPresent) {
        values[i] = Column.ABSENT;
      } else {
        values[i] =
            part == Part.VALUE ? samples.valueAt(newest) : samples.millisAt(newest) / 1000.0;
      }
    }
    return values;
  }

  /** Applies the {@code offset} and {@code @} modifiers to an evaluation time. */
  private long referenceMillis(Shift shift, long atMillis) {
    Shift.At at = shift.at();
    long from = atMillis;
    if (at instanceof Shift.Instant instant) {
      from = instant.millis();
    } else if (at instanceof Shift.Bound bound) {
      from = bound == Shift.Bound.START ? queryStartMillis : queryEndMillis;
    }
    return from - shift.offsetMillis();
  }

  /** Applies a function to the windows of a range selector or a subquery, step by step. */
  List<Column> overWindows(Expr expression, Steps steps, RangeFunction function) {
    Expr range = expression.withoutParens();
    Shift shift = shiftOf(range);
    long rangeMillis = rangeOf(range);
    List<SeriesSamples> series = samples(range, steps);
    budget.addSamples((long) series.size() * steps.count());
    List<Column> columns = new ArrayList<>(series.size());
    for (SeriesSamples each : series) {
      budget.checkDeadline();
      Window window = new Window(each.samples(), options.mode().isLeftOpen());
      double[] values = new double[steps.count()];
      for (int i = 0; i < values.length; i++) {
        long end = referenceMillis(shift, steps.millisAt(i));
        window.moveTo(end - rangeMillis, end, i, steps.millisAt(i));
        values[i] = window.isEmpty() ? Column.ABSENT : function.of(window);
        if (window.reads() >= READS_PER_SAMPLE && window.pastSize() > 0) {
          budget.addSamples(window.reads() / READS_PER_SAMPLE);
        }
      }
      columns.add(new Column(each.labels(), values, each.dropsName()));
    }
    return columns;
  }

  private static Shift shiftOf(Expr range) {
    return range instanceof Subquery subquery
        ? subquery.shift()
        : ((MatrixSelector) range).vector().shift();
  }

  private static long rangeOf(Expr range) {
    return range instanceof Subquery subquery
        ? subquery.rangeMillis()
        : ((MatrixSelector) range).rangeMillis();
  }

  private List<SeriesSamples> samples(Expr range, Steps steps) {
    Shift shift = shiftOf(range);
    long from = referenceMillis(shift, steps.firstMillis()) - rangeOf(range);
    long to = referenceMillis(shift, steps.lastMillis());
    if (range instanceof Subquery subquery) {
      return subquery(subquery, from, to);
    }
    return cache.read(((MatrixSelector) range).vector().allMatchers(), from, to).stream()
        .map(SeriesSamples::withoutStale)
        .toList();
  }

  /** Subquery steps are aligned to the epoch, regardless of the query's start. */
  private List<SeriesSamples> subquery(Subquery subquery, long from, long to) {
    long interval =
        subquery.stepMillis() == 0 ? options.subqueryStepMillis() : subquery.stepMillis();
    long first = Math.floorDiv(from, interval) * interval;
    if (first < from || (options.mode().isLeftOpen() && first == from)) {
      first += interval;
    }
    if (first > to) {
      return List.of();
    }
    long count = (to - first) / interval + 1;
    budget.addSamples(count);
    Steps steps = Steps.every(interval, first, Math.toIntExact(count));
    List<SeriesSamples> series = new ArrayList<>();
    for (Column each : evaluator.vector(subquery.inner(), steps).columns()) {
      series.add(new SeriesSamples(each.labels(), samples(each, steps), each.dropsName()));
    }
    return series;
  }

  private static Samples samples(Column column, Steps steps) {
    Samples samples = new Samples(steps.count());
    for (int i = 0; i < steps.count(); i++) {
      if (column.isPresentAt(i)) {
        samples.add(steps.millisAt(i), column.values()[i]);
      }
    }
    return samples;
  }
}
