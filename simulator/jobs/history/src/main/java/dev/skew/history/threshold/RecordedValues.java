package dev.skew.history.threshold;

import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.time.TimeRange;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The results of an expression over a whole history, so that one evaluation serves all thresholds.
 * They are kept in pages of time, because series come and go.
 */
final class RecordedValues {

  private static final int STEPS_PER_PAGE = 720;

  /** Finer steps change no choice of a threshold, and the chosen one is evaluated exactly. */
  private static final long FINEST_STEP_MILLIS = 60_000;

  /**
   * The memory for values, relative to the limit of a history. It is a part of that for queries.
   */
  private static final double MEMORY_SHARE = 0.4;

  private final long firstMillis;
  private final long stepMillis;
  private final NavigableMap<Labels, NavigableMap<Integer, float[]>> pagesBySeries =
      new TreeMap<>();
  private long bytes;

  /** An expression, and what to keep of each of its values. */
  private record Query(Expr expression, DoubleUnaryOperator kept) {}

  private RecordedValues(long firstMillis, long stepMillis) {
    this.firstMillis = firstMillis;
    this.stepMillis = stepMillis;
  }

  static RecordedValues of(RuleContext context, Expr expression) {
    return read(context, List.of(new Query(expression, value -> value)));
  }

  /**
   * Records the rank of the last condition that is true, counted from 1.
   *
   * @param conditions the conditions, from the most to the least sensitive
   */
  static RecordedValues ofRanks(RuleContext context, List<Expr> conditions) {
    return read(
        context,
        IntStream.range(0, conditions.size())
            .mapToObj(i -> new Query(conditions.get(i), value -> i + 1))
            .toList());
  }

  static long finestStepMillis(RuleGroup group) {
    return Math.max(1, FINEST_STEP_MILLIS / group.intervalMillis()) * group.intervalMillis();
  }

  /** Takes longer steps until the values fit in memory. */
  private static RecordedValues read(RuleContext context, List<Query> queries) {
    long first = context.backtest().firstEvaluationMillis(context.rule());
    for (long step = finestStepMillis(context.result().group()); ; step *= 2) {
      RecordedValues values = new RecordedValues(first, step);
      if (values.fill(context, queries)) {
        return values;
      }
      if (step * STEPS_PER_PAGE > context.history().range().millis()) {
        throw new TooManyValuesException(context.history().memory());
      }
    }
  }

  /** Returns whether all values fit. */
  private boolean fill(RuleContext context, List<Query> queries) {
    long pageMillis = STEPS_PER_PAGE * stepMillis;
    long offset = context.result().group().queryOffsetMillis();
    for (int page = 0;
        firstMillis + page * pageMillis < context.history().range().toMillis();
        page++) {
      context.observer().stopIfCanceled();
      long from = firstMillis + page * pageMillis;
      for (TimeRange part :
          context.result().tested().intersect(new TimeRange(from, from + pageMillis)).list()) {
        long aligned = part.fromMillis() + Math.floorMod(from - part.fromMillis(), stepMillis);
        for (Query query : queries) {
          for (PromqlResult.Points series :
              context
                  .backtest()
                  .query(query.expression(), stepMillis)
                  .seriesBetween(aligned - offset, part.toMillis() - 1 - offset)
                  .toList()) {
            store(
                series.samples(),
                from - offset,
                query.kept(),
                pageOf(series.labels().withoutName(), page));
          }
        }
      }
      if ((double) bytes > MEMORY_SHARE * (double) context.history().memory().limitBytes()) {
        return false;
      }
    }
    return true;
  }

  private void store(
      Samples samples, long pageStartMillis, DoubleUnaryOperator kept, float[] page) {
    for (int i = 0; i < samples.size(); i++) {
      page[(int) ((samples.millisAt(i) - pageStartMillis) / stepMillis)] =
          (float) kept.applyAsDouble(samples.valueAt(i));
    }
  }

  private float[] pageOf(Labels series, int page) {
    return pagesBySeries
        .computeIfAbsent(series, key -> new TreeMap<>())
        .computeIfAbsent(
            page,
            key -> {
              bytes += STEPS_PER_PAGE * Float.BYTES;
              return absent(STEPS_PER_PAGE);
            });
  }

  static float[] absent(int length) {
    float[] values = new float[length];
    Arrays.fill(values, Float.NaN);
    return values;
  }

  long stepMillis() {
    return stepMillis;
  }

  /** The number of values, including absent ones. */
  long size() {
    return bytes / Float.BYTES;
  }

  Set<Labels> series() {
    return pagesBySeries.keySet();
  }

  /** The series that pass any negative matcher. Each is copied when it is read. */
  Stream<Track> tracks(Optional<LabelMatcher> exclusion) {
    return series().stream()
        .filter(series -> exclusion.map(each -> each.matches(series)).orElse(true))
        .map(this::track);
  }

  private Track track(Labels series) {
    NavigableMap<Integer, float[]> pages = Objects.requireNonNull(pagesBySeries.get(series));
    int first = pages.firstKey();
    float[] values = absent((pages.lastKey() - first + 1) * STEPS_PER_PAGE);
    pages.forEach(
        (index, page) ->
            System.arraycopy(page, 0, values, (index - first) * STEPS_PER_PAGE, STEPS_PER_PAGE));
    return new Track(series, firstMillis + stepMillis * STEPS_PER_PAGE * first, stepMillis, values);
  }
}
