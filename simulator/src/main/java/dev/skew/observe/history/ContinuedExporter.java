package dev.skew.observe.history;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Exposes a target's history until it joins the run, and from then on the target's own metrics as
 * if it had been running all along.
 */
final class ContinuedExporter implements Exporter {

  /** Start times are rounded, and read from a clock that is slightly off. */
  private static final double START_TOLERANCE_SECONDS = 2;

  private final Exporter live;
  private final long joinMillis;
  private final long warmMillis;
  private final LongSupplier clock;
  private final Map<Reading.Key, Continued> metrics = new LinkedHashMap<>();
  private long lastScrapeMillis;
  private boolean hasRestarted;

  /**
   * @param clock the time of the current scrape, since the epoch
   */
  ContinuedExporter(
      Exporter live, List<MetricHistory> history, HealthyRun run, LongSupplier clock) {
    this.live = live;
    this.joinMillis = run.millisAt(HealthyRun.JOIN);
    this.warmMillis = run.millisAt(HealthyRun.FIRST_SLOT);
    this.clock = clock;
    this.lastScrapeMillis = joinMillis;
    history.forEach(each -> metrics.put(each.reading().key(), new Continued(each, joinMillis)));
  }

  @Override
  public void collect(MetricSink sink) {
    long nowMillis = clock.getAsLong();
    if (nowMillis < joinMillis) {
      metrics.values().forEach(each -> each.writePast(nowMillis, sink));
      return;
    }

    live.collect(new Adjusting(sink, nowMillis));
    boolean isReset =
        metrics.values().stream().anyMatch(each -> each.wasResetAt(nowMillis, lastScrapeMillis));
    hasRestarted |= isReset;
    for (Continued each : metrics.values()) {
      if (isReset) {
        each.onRestart();
      } else if (!hasRestarted
          && each.isAwaited()
          && (each.isCumulative() || nowMillis < warmMillis)) {
        each.writePast(joinMillis, sink);
      }
    }
    lastScrapeMillis = nowMillis;
  }

  /** Adds to each live value what history contributes. */
  private final class Adjusting implements MetricSink {
    private final MetricSink sink;
    private final long nowMillis;

    Adjusting(MetricSink sink, long nowMillis) {
      this.sink = sink;
      this.nowMillis = nowMillis;
    }

    @Override
    public void sample(Metric metric, Labels labels, double value) {
      Continued known = metrics.get(new Reading.Key(metric.name(), labels));
      if (known == null) {
        sink.sample(metric, labels, value);
        return;
      }

      if (known.history.behavior() == Behavior.START_TIME
          && value != known.last
          && (hasRestarted || isSinceLastScrape(value))) {
        known.dropPast();
      }
      known.observe(value, nowMillis);
      sink.sample(metric, labels, value + known.offsets[0]);
    }

    /** A step of the clock also changes a start time, but does not move it to the present. */
    private boolean isSinceLastScrape(double seconds) {
      return seconds >= lastScrapeMillis / 1e3 - START_TOLERANCE_SECONDS
          && seconds <= nowMillis / 1e3 + START_TOLERANCE_SECONDS;
    }

    @Override
    public void histogram(
        Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
      Continued known = metrics.get(new Reading.Key(metric.name(), labels));
      if (known == null) {
        sink.histogram(metric, labels, upperBounds, counts, sum);
        return;
      }

      known.observe((double) Arrays.stream(counts).sum(), nowMillis);
      long[] totals = new long[counts.length];
      Arrays.setAll(totals, i -> counts[i] + (long) known.offsets[i]);
      sink.histogram(metric, labels, upperBounds, totals, sum + known.offsets[counts.length]);
    }
  }

  /** The state of one metric that has history. */
  private static final class Continued {
    private final MetricHistory history;

    /** What is added to each live value. */
    private final double[] offsets;

    /** The last live value, or the count of a histogram. */
    private double last;

    private long seenMillis = Long.MIN_VALUE;
    private long fellMillis = Long.MIN_VALUE;

    Continued(MetricHistory history, long joinMillis) {
      Reading reading = history.reading();
      this.history = history;
      this.offsets = new double[reading.columns()];
      if (isCumulative()) {
        Arrays.setAll(
            offsets, i -> history.value(i, joinMillis) - reading.value(HealthyRun.JOIN, i));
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
      return seenMillis == Long.MIN_VALUE && !history.reading().isPresent(HealthyRun.STARTED);
    }

    void observe(double value, long nowMillis) {
      if (isCumulative() && value < last) {
        fellMillis = nowMillis;
        dropPast();
      }
      last = value;
      seenMillis = nowMillis;
    }

    /** Whether this scrape shows that the counter was reset, or has just ceased to exist. */
    boolean wasResetAt(long nowMillis, long previousMillis) {
      boolean hasVanished = seenMillis != nowMillis && !isAwaited();
      boolean existed = seenMillis == previousMillis || seenMillis == Long.MIN_VALUE;
      return isCumulative() && (fellMillis == nowMillis || (hasVanished && existed && last > 0));
    }

    /** A counter that has not counted in the run cannot show its reset by falling. */
    void onRestart() {
      if (isCumulative() && last == 0) {
        dropPast();
      }
    }

    void dropPast() {
      Arrays.fill(offsets, 0);
    }

    void writePast(long atMillis, MetricSink sink) {
      Reading reading = history.reading();
      double value = history.value(offsets.length - 1, atMillis);
      if (reading.isHistogram()) {
        long[] counts = new long[offsets.length - 1];
        Arrays.setAll(counts, i -> (long) history.value(i, atMillis));
        sink.histogram(reading.metric(), reading.labels(), reading.bounds(), counts, value);
      } else {
        sink.sample(reading.metric(), reading.labels(), value);
      }
    }
  }
}
