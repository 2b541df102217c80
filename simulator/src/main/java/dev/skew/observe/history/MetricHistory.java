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
  private static final int BUSY_OBSERVATIONS = 10;

  private final Reading reading;
  private final Behavior behavior;
  private final Resampling resampling;

  /** The value of each column of the reading by time; null where it is always 0. */
  private final @Nullable LongToDoubleFunction[] columns;

  private long estimatedBytes = 100;

  /**
   * @param reading from the healthy run with the start time of the real one
   * @param byLoad the same from each healthy run that has it, in order of load
   */
  MetricHistory(
      Reading reading,
      HealthyRun run,
      List<Optional<Reading>> byLoad,
      Resampling resampling,
      ScheduledMetrics schedule) {
    this.reading = reading;
    Optional<LongToDoubleFunction> scheduled =
        ScheduledValue.of(schedule, reading, run.startMillis());
    boolean isCounter = reading.metric().type() == Metric.Type.COUNTER;
    this.behavior =
        scheduled.isPresent() && !isCounter ? Behavior.FLUCTUATING : Behavior.of(reading, run);
    this.resampling = resampling;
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
            case CUMULATIVE -> total(byLoad, i);
            case START_TIME -> constant(reading.nearest(HealthyRun.STARTED) - ageSeconds());
            case CLOCK -> clock(run);
            case FLUCTUATING -> levels(byLoad);
            case FLAT -> constant(reading.nearest(HealthyRun.STARTED));
          };
    }
    if (reading.isHistogram()) {
      tieSumToCount(byLoad);
    }
  }

  private static LongToDoubleFunction constant(double value) {
    return atMillis -> value;
  }

  private @Nullable LongToDoubleFunction total(List<Optional<Reading>> byLoad, int column) {
    double base = reading.value(HealthyRun.JOIN, column);
    double[] increments = increments(byLoad, column);
    LongToDoubleFunction growth = RunningTotal.of(resampling, increments).orElse(null);
    if (growth == null) {
      return base == 0 ? null : constant(base);
    }
    estimatedBytes += 150 + 8L * increments.length;
    return atMillis -> base + growth.applyAsDouble(atMillis);
  }

  private double[] increments(List<Optional<Reading>> byLoad, int column) {
    return cells(byLoad, each -> each.changes(column), new double[reading.slots()]);
  }

  private static double[] cells(
      List<Optional<Reading>> byLoad, Function<Reading, double[]> slots, double[] absent) {
    return byLoad.stream()
        .flatMapToDouble(each -> Arrays.stream(each.map(slots).orElse(absent)))
        .toArray();
  }

  /** Derives the sum of a rarely observed histogram from its count and its mean. */
  private void tieSumToCount(List<Optional<Reading>> byLoad) {
    int sumColumn = columns.length - 1;
    double[] counts = new double[byLoad.size() * reading.slots()];
    for (int bucket = 0; bucket < sumColumn; bucket++) {
      double[] increments = increments(byLoad, bucket);
      Arrays.setAll(counts, cell -> counts[cell] + increments[cell]);
    }

    double count = Arrays.stream(counts).sum();
    if (count > 0 && Arrays.stream(counts).anyMatch(each -> each < BUSY_OBSERVATIONS)) {
      double mean = Math.max(0, Arrays.stream(increments(byLoad, sumColumn)).sum() / count);
      double base = reading.value(HealthyRun.JOIN, sumColumn);
      double baseCount =
          IntStream.range(0, sumColumn).mapToDouble(i -> reading.value(HealthyRun.JOIN, i)).sum();
      columns[sumColumn] = at -> base + mean * (sumOfColumns(sumColumn, at) - baseCount);
    }
  }

  private LongToDoubleFunction levels(List<Optional<Reading>> byLoad) {
    double[] cells = cells(byLoad, Reading::levels, reading.levels());
    // What is constant in each run, such as an expiry date, is state and does not depend on load.
    if (IntStream.range(0, cells.length)
        .allMatch(i -> cells[i] == cells[i - i % reading.slots()])) {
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

  /** How much earlier than in the run everything started. */
  double ageSeconds() {
    return (resampling.endMillis() - resampling.millisAt(0)) / 1e3;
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
