package dev.skew.observe.history;

import dev.skew.observe.telemetry.Metric;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The past of one sample or histogram of a target. */
final class MetricHistory {

  /** With fewer observations in a slot, a scrape could see the sum grow but not the count. */
  private static final int BUSY_OBSERVATIONS = 50;

  private final Reading reading;
  private final List<Optional<Reading>> byLoad;
  private final Behavior behavior;
  private final Resampling resampling;

  /** Whether it is the start time or uptime of something that is already older than history. */
  private final boolean isOld;

  /** The value of each column of the reading by time; null where it is always 0. */
  private final @Nullable LongToDoubleFunction[] columns;

  private long estimatedBytes = 100;

  /**
   * @param reading the reading from the healthy run with the start time of the real one
   * @param byLoad the reading from each healthy run that has it, in order of load
   */
  MetricHistory(
      Reading reading,
      HealthyRun run,
      List<Optional<Reading>> byLoad,
      Resampling resampling,
      ScheduledMetrics schedule) {
    this.reading = reading;
    this.byLoad = byLoad;
    Optional<LongToDoubleFunction> scheduled =
        ScheduledValue.of(schedule, reading, run.startMillis());
    boolean isCounter = reading.metric().type() == Metric.Type.COUNTER;
    this.behavior =
        scheduled.isPresent() && !isCounter ? Behavior.FLUCTUATING : Behavior.of(reading, run);
    this.resampling = resampling;
    this.isOld = run.keepsAges() && startSeconds(run) <= resampling.millisAt(0) / 1e3;
    this.columns = new LongToDoubleFunction[reading.columns()];

    if (scheduled.isPresent()) {
      LongToDoubleFunction values = scheduled.get();
      double origin = isCounter ? values.applyAsDouble(resampling.millisAt(0)) : 0;
      columns[0] = atMillis -> values.applyAsDouble(atMillis) - origin;
      return;
    }

    for (int i = 0; i < columns.length; i++) {
      columns[i] =
          switch (behavior) {
            case CUMULATIVE -> isOld ? clock(run) : total(i);
            case START_TIME -> constant(reading.nearest(HealthyRun.STARTED) - ageSeconds());
            case CLOCK -> clock(run);
            case FLUCTUATING -> levels();
            case FLAT -> constant(reading.nearest(HealthyRun.STARTED));
          };
    }
    if (reading.isHistogram()) {
      tieSumTo(this, columns.length - 1);
    }
  }

  /** The start that a start time or an uptime implies; infinite for other metrics. */
  private double startSeconds(HealthyRun run) {
    if (behavior == Behavior.START_TIME) {
      return reading.nearest(HealthyRun.STARTED);
    }
    return reading.metric().name().contains("uptime") && !reading.isHistogram()
        ? run.millisAt(HealthyRun.STARTED) / 1e3 - reading.nearest(HealthyRun.STARTED)
        : Double.POSITIVE_INFINITY;
  }

  private static LongToDoubleFunction constant(double value) {
    return atMillis -> value;
  }

  private @Nullable LongToDoubleFunction total(int column) {
    double base = reading.value(HealthyRun.JOIN, column);
    double[] increments = increments(column);
    LongToDoubleFunction growth = RunningTotal.of(resampling, increments).orElse(null);
    if (growth == null) {
      return base == 0 ? null : constant(base);
    }
    estimatedBytes += 150 + 8L * increments.length;
    return atMillis -> base + growth.applyAsDouble(atMillis);
  }

  private double[] increments(int column) {
    return cells(each -> each.changes(column), new double[resampling.runSlots()]);
  }

  private double[] cells(Function<Reading, double[]> slots, double[] absent) {
    return byLoad.stream()
        .flatMapToDouble(each -> Arrays.stream(each.map(slots).orElse(absent)))
        .toArray();
  }

  /** Makes this the sum of a summary whose count is another sample. */
  void tieSumTo(MetricHistory count) {
    if (behavior == Behavior.CUMULATIVE && count.behavior == Behavior.CUMULATIVE) {
      tieSumTo(count, 1);
    }
  }

  /** Derives the sum of rare observations from their mean and the first columns of their count. */
  private void tieSumTo(MetricHistory counted, int countColumns) {
    int sumColumn = columns.length - 1;
    double[] counts = new double[byLoad.size() * resampling.runSlots()];
    for (int column = 0; column < countColumns; column++) {
      double[] increments = counted.increments(column);
      Arrays.setAll(counts, cell -> counts[cell] + increments[cell]);
    }
    double count = Arrays.stream(counts).sum();
    if (count > 0 && Arrays.stream(counts).anyMatch(each -> each < BUSY_OBSERVATIONS)) {
      double mean = Math.max(0, Arrays.stream(increments(sumColumn)).sum() / count);
      double base = reading.value(HealthyRun.JOIN, sumColumn);
      double baseCount =
          IntStream.range(0, countColumns)
              .mapToDouble(i -> counted.reading.value(HealthyRun.JOIN, i))
              .sum();
      columns[sumColumn] = at -> base + mean * (counted.sumOfColumns(countColumns, at) - baseCount);
    }
  }

  private LongToDoubleFunction levels() {
    double[] own = reading.levels();
    double[] absent = new double[resampling.runSlots()];
    Arrays.setAll(absent, slot -> own[slot % own.length]);
    double[] cells = cells(Reading::levels, absent);
    // What is constant in each run, such as an expiry date, is state and does not depend on load.
    if (IntStream.range(0, cells.length)
        .allMatch(i -> cells[i] == cells[i - i % resampling.runSlots()])) {
      return constant(reading.nearest(HealthyRun.FIRST_SLOT + 1));
    }
    boolean isWhole = Arrays.stream(cells).allMatch(each -> each == Math.rint(each));
    estimatedBytes += 50 + 8L * cells.length;
    return atMillis -> {
      double level = resampling.level(cells, resampling.slotAt(atMillis));
      return isWhole ? Math.rint(level) : level;
    };
  }

  /** Keeps the distance to the true time that the clock had when the cluster had started. */
  private LongToDoubleFunction clock(HealthyRun run) {
    int snapshot =
        reading.isPresent(HealthyRun.STARTED) ? HealthyRun.STARTED : HealthyRun.FIRST_SLOT;
    double leadSeconds = reading.nearest(snapshot) - run.millisAt(snapshot) / 1e3;
    return atMillis -> atMillis / 1e3 + leadSeconds;
  }

  /** How much earlier than in the run it started. */
  double ageSeconds() {
    return isOld ? 0 : (resampling.endMillis() - resampling.millisAt(0)) / 1e3;
  }

  boolean isOld() {
    return isOld;
  }

  Reading reading() {
    return reading;
  }

  Behavior behavior() {
    return behavior;
  }

  double value(int column, long atMillis) {
    LongToDoubleFunction values = columns[column];
    return values == null ? 0 : values.applyAsDouble(atMillis);
  }

  private double sumOfColumns(int count, long atMillis) {
    double sum = 0;
    for (int column = 0; column < count; column++) {
      sum += value(column, atMillis);
    }
    return sum;
  }

  /** The values of its stored series: a sample, or the buckets, the sum and the count. */
  List<LongToDoubleFunction> series() {
    List<LongToDoubleFunction> series = new ArrayList<>();
    int last = columns.length - 1;
    for (int bucket = 1; bucket <= last; bucket++) {
      int count = bucket;
      series.add(atMillis -> sumOfColumns(count, atMillis));
    }
    series.add(atMillis -> value(last, atMillis));
    if (reading.isHistogram()) {
      series.add(series.get(last - 1));
    }
    return series;
  }

  long estimatedBytes() {
    return estimatedBytes;
  }
}
