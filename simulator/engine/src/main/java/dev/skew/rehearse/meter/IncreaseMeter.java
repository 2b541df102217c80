package dev.skew.rehearse.meter;

import java.util.function.DoubleSupplier;

/** The increase of a counter since the start of the span. */
public final class IncreaseMeter implements Meter {

  private final DoubleSupplier total;
  private double before;

  public IncreaseMeter(DoubleSupplier total) {
    this.total = total;
  }

  @Override
  public void begin(long atNanos) {
    before = total.getAsDouble();
  }

  @Override
  public double value(long atNanos) {
    return total.getAsDouble() - before;
  }
}
