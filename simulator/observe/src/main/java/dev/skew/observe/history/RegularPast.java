package dev.skew.observe.history;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.PastSamples;
import dev.skew.observe.telemetry.Series;
import java.util.function.LongToDoubleFunction;

/** The samples of a series at regular times before the run, computed on demand. */
public final class RegularPast extends PastSamples implements Series {

  /** The times of a target's scrapes, or of a rule's evaluations. */
  public record Times(long firstMillis, long intervalMillis, int count) {}

  private final Labels labels;
  private final Times times;
  private final LongToDoubleFunction values;
  private final boolean neverFalls;

  public RegularPast(Labels labels, Times times, LongToDoubleFunction values, boolean neverFalls) {
    this.labels = labels;
    this.times = times;
    this.values = values;
    this.neverFalls = neverFalls;
  }

  @Override
  public Labels labels() {
    return labels;
  }

  @Override
  public int size() {
    return times.count;
  }

  @Override
  public long millisAt(int index) {
    return times.firstMillis + index * times.intervalMillis;
  }

  @Override
  public double valueAt(int index) {
    return values.applyAsDouble(millisAt(index));
  }

  @Override
  public int countUpTo(long atMillis) {
    if (atMillis < times.firstMillis) {
      return 0;
    }
    return atMillis >= millisAt(times.count)
        ? times.count
        : (int) ((atMillis - times.firstMillis) / times.intervalMillis) + 1;
  }

  @Override
  public boolean neverFalls() {
    return neverFalls;
  }
}
