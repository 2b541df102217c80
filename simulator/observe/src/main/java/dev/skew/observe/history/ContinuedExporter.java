package dev.skew.observe.history;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Exposes a target's history until it joins the run, and from then on the target's own metrics as
 * if it had been running all along.
 */
final class ContinuedExporter implements Exporter {

  /** Start times are rounded, and read from a clock that is slightly off. */
  private static final double START_TOLERANCE_SECONDS = 2;

  private static final long NEVER = Long.MIN_VALUE;

  private final Exporter live;
  private final long plannedJoinMillis;
  private final long warmMillis;
  private final LongSupplier clock;
  private final LongSupplier join;
  private final Map<Reading.Key, Continued> metrics = new LinkedHashMap<>();
  private final Set<String> names = new HashSet<>(); // never iterated
  private long lastScrapeMillis = NEVER;
  private boolean hasRestarted;

  /**
   * @param clock the time of the current scrape, since the epoch
   * @param join when history ends; a command can make that earlier than in the healthy run
   */
  ContinuedExporter(
      Exporter live,
      List<MetricHistory> history,
      HealthyRun run,
      LongSupplier clock,
      LongSupplier join) {
    this.live = live;
    this.plannedJoinMillis = run.millisAt(HealthyRun.JOIN);
    this.warmMillis = run.millisAt(HealthyRun.FIRST_SLOT);
    this.clock = clock;
    this.join = join;
    history.forEach(
        each -> metrics.put(each.reading().key(), new Continued(each, plannedJoinMillis)));
    metrics.keySet().forEach(key -> names.add(key.metric()));
  }

  @Override
  public void collect(MetricSink sink) {
    long nowMillis = clock.getAsLong();
    long joinMillis = join.getAsLong();
    if (nowMillis < joinMillis) {
      metrics.values().forEach(each -> each.writePast(nowMillis, sink));
      return;
    }

    boolean isEarlyJoin = lastScrapeMillis == NEVER && joinMillis < plannedJoinMillis;
    long sinceMillis = Math.max(lastScrapeMillis, joinMillis);
    if (isEarlyJoin) {
      metrics.values().forEach(each -> each.joinEarly(joinMillis));
    }
    live.collect(new Observing(sink, nowMillis));

    // After an early join, there are no earlier counts from which a counter could fall.
    boolean isReset =
        metrics.values().stream()
            .anyMatch(
                each ->
                    each.wasResetAt(nowMillis, lastScrapeMillis)
                        || (isEarlyJoin && each.startedBetween(sinceMillis, nowMillis)));
    hasRestarted |= isReset;
    for (Continued each : metrics.values()) {
      if ((isReset && each.hidesResetAt(nowMillis))
          || (hasRestarted && each.isNewStartTimeAt(nowMillis))
          || each.startedBetween(sinceMillis, nowMillis)) {
        each.dropPast();
      }
      if (each.seenMillis == nowMillis) {
        each.writeLive(sink);
      } else if (!hasRestarted
          && each.isAwaited()
          && (each.isCumulative() || nowMillis < warmMillis)) {
        each.writePast(joinMillis, sink);
      }
    }
    lastScrapeMillis = nowMillis;
  }

  /** Holds back the metrics that have history, since only a whole scrape shows a restart. */
  private final class Observing implements MetricSink {
    private final MetricSink sink;
    private final long nowMillis;

    Observing(MetricSink sink, long nowMillis) {
      this.sink = sink;
      this.nowMillis = nowMillis;
    }

    /**
     * A metric with history is needed even if nothing reads it, because its absence would look like
     * a restart. The first scrape shows which metrics the target has besides those.
     */
    @Override
    public boolean needsAny(List<Metric> offered) {
      for (Metric each : offered) {
        if (names.contains(each.name())) {
          return true;
        }
      }
      return lastScrapeMillis == NEVER || sink.needsAny(offered);
    }

    private @Nullable Continued find(Metric metric, Labels labels) {
      return names.contains(metric.name())
          ? metrics.get(new Reading.Key(metric.name(), labels))
          : null;
    }

    @Override
    public void sample(Metric metric, Labels labels, double value) {
      Continued known = find(metric, labels);
      if (known == null) {
        sink.sample(metric, labels, value);
      } else {
        known.values[0] = value;
        known.observe(value, nowMillis);
      }
    }

    @Override
    public void histogram(
        Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
      Continued known = find(metric, labels);
      if (known == null) {
        sink.histogram(metric, labels, upperBounds, counts, sum);
      } else {
        Arrays.setAll(known.values, i -> i < counts.length ? (double) counts[i] : sum);
        known.observe((double) Arrays.stream(counts).sum(), nowMillis);
      }
    }
  }

  /** The state of one metric that has history. */
  private static final class Continued {
    private final MetricHistory history;

    /** The last live value of each column. */
    private final double[] values;

    /** What is added to each live value. */
    private final double[] offsets;

    /** The last live value, or the count of a histogram, and the one before it. */
    private double last;

    private double previous;
    private long seenMillis = NEVER;

    /** The time of an early join, until the first live value. */
    private long earlyJoinMillis = NEVER;

    Continued(MetricHistory history, long joinMillis) {
      Reading reading = history.reading();
      this.history = history;
      this.values = new double[reading.columns()];
      this.offsets = new double[reading.columns()];
      if (isCumulative()) {
        Arrays.setAll(
            offsets,
            i ->
                history.isOld()
                    ? 0
                    : history.value(i, joinMillis) - reading.value(HealthyRun.JOIN, i));
        for (int i = 0; i < Math.max(1, offsets.length - 1); i++) {
          last += reading.value(HealthyRun.JOIN, i);
        }
      } else if (history.behavior() == Behavior.START_TIME) {
        offsets[0] = -history.ageSeconds();
        last = reading.nearest(HealthyRun.STARTED);
      }
    }

    boolean isCumulative() {
      return history.behavior() == Behavior.CUMULATIVE;
    }

    /** Whether the run has yet to create it, as it does a counter at its first event. */
    boolean isAwaited() {
      return seenMillis == NEVER && !history.reading().isPresent(HealthyRun.STARTED);
    }

    /** The healthy run has no snapshot at this time, so the first live value sets the offset. */
    void joinEarly(long atMillis) {
      if (isCumulative()) {
        earlyJoinMillis = atMillis;
        last = 0;
      }
    }

    void observe(double value, long nowMillis) {
      if (earlyJoinMillis != NEVER) {
        Arrays.setAll(
            offsets, i -> Math.max(offsets[i], history.value(i, earlyJoinMillis) - values[i]));
        earlyJoinMillis = NEVER;
      }
      if (isCumulative() && value < last) {
        dropPast();
      }
      previous = last;
      last = value;
      seenMillis = nowMillis;
    }

    /** Whether this scrape shows that the counter was reset, or has just ceased to exist. */
    boolean wasResetAt(long nowMillis, long previousMillis) {
      boolean existed = seenMillis == previousMillis || seenMillis == NEVER;
      return isCumulative()
          && (seenMillis == nowMillis ? last < previous : !isAwaited() && existed && last > 0);
    }

    /** A counter that is absent, or has not counted in the run, cannot show a reset by falling. */
    boolean hidesResetAt(long nowMillis) {
      return isCumulative() && (seenMillis != nowMillis || previous == 0);
    }

    boolean isNewStartTimeAt(long nowMillis) {
      return history.behavior() == Behavior.START_TIME
          && seenMillis == nowMillis
          && last != previous;
    }

    /** A step of the clock also changes a start time, but does not move it to the present. */
    boolean startedBetween(long sinceMillis, long nowMillis) {
      return isNewStartTimeAt(nowMillis)
          && last >= sinceMillis / 1e3 - START_TOLERANCE_SECONDS
          && last <= nowMillis / 1e3 + START_TOLERANCE_SECONDS;
    }

    void dropPast() {
      Arrays.fill(offsets, 0);
      earlyJoinMillis = NEVER;
    }

    void writeLive(MetricSink sink) {
      write(i -> values[i] + offsets[i], sink);
    }

    void writePast(long atMillis, MetricSink sink) {
      write(i -> history.value(i, atMillis), sink);
    }

    private void write(IntToDoubleFunction columns, MetricSink sink) {
      Reading reading = history.reading();
      double value = columns.applyAsDouble(offsets.length - 1);
      if (reading.isHistogram()) {
        long[] counts = new long[offsets.length - 1];
        Arrays.setAll(counts, i -> (long) columns.applyAsDouble(i));
        sink.histogram(reading.metric(), reading.labels(), reading.bounds(), counts, value);
      } else {
        sink.sample(reading.metric(), reading.labels(), value);
      }
    }
  }
}
