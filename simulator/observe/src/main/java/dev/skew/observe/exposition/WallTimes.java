package dev.skew.observe.exposition;

import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.TimeValue;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * Converts the samples of one run that are Unix times from its simulated date to the clock of a
 * real scraper. Each gets the offset between the two added, so the skew of a machine remains.
 *
 * <p>That offset varies by milliseconds while a run keeps up with real time, and by any amount when
 * it pauses or speeds up. The {@link TimeValue.Kind} of a metric decides whether it follows.
 */
public final class WallTimes {

  /** Above the delay from which a run at normal speed catches up. */
  private static final long TOLERANCE_MILLIS = 2_000;

  /** The offset with which each simulated start time was first shown. */
  private final Map<Double, Long> startOffsetsMillis = new HashMap<>(); // never iterated

  /** Follows the exact offset only once they differ by more than the tolerance. */
  private OptionalLong steadyOffsetMillis = OptionalLong.empty();

  /**
   * Returns the conversion for one scrape.
   *
   * @param simulatedMillis the current date of the run, since the epoch
   * @param wallMillis the time of the scrape, since the epoch
   */
  public UnaryOperator<Exporter> at(long simulatedMillis, long wallMillis) {
    long exactMillis = wallMillis - simulatedMillis;
    if (steadyOffsetMillis.isEmpty()
        || Math.abs(exactMillis - steadyOffsetMillis.getAsLong()) > TOLERANCE_MILLIS) {
      steadyOffsetMillis = OptionalLong.of(exactMillis);
    }
    return exporter -> sink -> exporter.collect(new ConvertingSink(sink, exactMillis));
  }

  private final class ConvertingSink implements MetricSink {
    private final MetricSink sink;
    private final long exactOffsetMillis;

    ConvertingSink(MetricSink sink, long exactOffsetMillis) {
      this.sink = sink;
      this.exactOffsetMillis = exactOffsetMillis;
    }

    @Override
    public void sample(Metric metric, Labels labels, double value) {
      boolean isTime = metric.time().isPresent() && value != 0;
      sink.sample(metric, labels, isTime ? convert(value, metric.time().orElseThrow()) : value);
    }

    @Override
    public void histogram(
        Metric metric, Labels labels, double[] upperBounds, long[] counts, double sum) {
      sink.histogram(metric, labels, upperBounds, counts, sum);
    }

    private double convert(double value, TimeValue time) {
      long offsetMillis =
          switch (time.kind()) {
            case CLOCK -> exactOffsetMillis;
            case EVENT -> steadyOffsetMillis.orElseThrow();
            case START -> startOffsetsMillis.computeIfAbsent(value, unseen -> exactOffsetMillis);
          };
      return value + offsetMillis * time.unitsPerSecond() / 1e3;
    }
  }
}
