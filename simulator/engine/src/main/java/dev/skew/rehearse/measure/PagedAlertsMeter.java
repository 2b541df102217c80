package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.monitor.AlertTiming;
import dev.skew.rehearse.simulation.Alarm;
import java.util.List;
import java.util.function.LongFunction;

/** Counts the names of the alerts that sent a page within the span. */
final class PagedAlertsMeter implements Meter {

  private final LongFunction<List<Alarm>> pagesUntil;
  private long startNanos;

  PagedAlertsMeter(LongFunction<List<Alarm>> pagesUntil) {
    this.pagesUntil = pagesUntil;
  }

  @Override
  public void begin(long atNanos) {
    startNanos = atNanos;
  }

  @Override
  public double value(long atNanos) {
    return AlertTiming.alertsPaged(pagesUntil.apply(atNanos), startNanos, atNanos).size();
  }
}
