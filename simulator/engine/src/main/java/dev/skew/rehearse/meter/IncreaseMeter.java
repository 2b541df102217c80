package dev.skew.rehearse.meter;

import java.util.function.DoubleSupplier;

/** The increase of a counter since the start of the span. */
public final class IncreaseMeter implements Meter {

  private final DoubleSupplier total;
  private final DoubleSupplier uncounted;
  private double before;
  private double uncountedBefore;

  public IncreaseMeter(DoubleSupplier total) {
    this(total, () -> 0);
  }

  /**
   * @param uncounted a counter of the cases that the total may lack because history was dropped
   */
  public IncreaseMeter(DoubleSupplier total, DoubleSupplier uncounted) {
    this.total = total;
    this.uncounted = uncounted;
  }

  @Override
  public void begin(long atNanos) {
    before = total.getAsDouble();
    uncountedBefore = uncounted.getAsDouble();
  }

  @Override
  public double uncertainty() {
    return uncounted.getAsDouble() - uncountedBefore;
  }

  @Override
  public double value(long atNanos) {
    return total.getAsDouble() - before;
  }
}
