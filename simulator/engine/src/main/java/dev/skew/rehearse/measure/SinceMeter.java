package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Meter;
import java.util.function.LongToDoubleFunction;

/** Asks a tracker that follows the whole run for its value since the start of the span. */
final class SinceMeter implements Meter {

  private final LongToDoubleFunction valueSince;
  private long startNanos;

  SinceMeter(LongToDoubleFunction valueSince) {
    this.valueSince = valueSince;
  }

  @Override
  public void begin(long atNanos) {
    startNanos = atNanos;
  }

  @Override
  public double value(long atNanos) {
    return valueSince.applyAsDouble(startNanos);
  }
}
