package dev.skew.observe.history;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/** How much a counter has grown since the beginning of history. */
final class RunningTotal implements LongToDoubleFunction {

  /** With 30 days of slots, larger amounts would overflow. */
  private static final double MAX_AMOUNT = 1e10;

  /** How far stepping from an earlier position is cheaper than starting at a checkpoint. */
  private static final int MAX_STEPS = 128;

  /** Above this mean increment, the steps of whole slots would exceed the counting noise. */
  private static final double MAX_STEP = 50;

  private final Resampling resampling;

  /** Whether all events of a slot occur in its middle, instead of being spread over it. */
  private final boolean isStepped;

  private final double unitsPerOne;
  private final long[] amounts;

  /** Two positions and the sums before them, because a window is read at both ends. */
  private final int[] positions = new int[2];

  private final long[] sums = new long[2];
  private int lastUsed;

  /**
   * @param increments the increments, by cell
   */
  private RunningTotal(Resampling resampling, double[] increments) {
    double largest = Arrays.stream(increments).max().orElse(0);
    double units = Arrays.stream(increments).allMatch(each -> each == Math.rint(each)) ? 1 : 1e6;
    while (largest * units > MAX_AMOUNT) {
      units /= 10;
    }

    this.resampling = resampling;
    // Steps would also distort a counter that grows evenly, such as an uptime.
    double mean = Stationarity.mean(increments);
    this.isStepped =
        resampling.isQuiet()
            && units == 1
            && mean <= MAX_STEP
            && Stationarity.variance(increments) > mean / 4;
    this.unitsPerOne = units;
    this.amounts = Arrays.stream(increments).mapToLong(this::inUnits).toArray();
  }

  /** The total of these increments by cell, of which only finite, positive ones count. */
  static Optional<LongToDoubleFunction> of(Resampling resampling, double[] increments) {
    double[] valid =
        Arrays.stream(increments)
            .map(each -> each > 0 && Double.isFinite(each) ? each : 0)
            .toArray();
    return Arrays.stream(valid).allMatch(each -> each == 0)
        ? Optional.empty()
        : Optional.of(new RunningTotal(resampling, valid));
  }

  private long inUnits(double increment) {
    return Math.round(increment * unitsPerOne);
  }

  @Override
  public double applyAsDouble(long atMillis) {
    int slot = resampling.slotAt(atMillis);
    long elapsed = Math.min(atMillis - resampling.millisAt(slot), HealthyRun.SLOT_MILLIS);
    if (isStepped) {
      elapsed = 2 * elapsed < HealthyRun.SLOT_MILLIS ? 0 : HealthyRun.SLOT_MILLIS;
    }
    long partial = resampling.amount(amounts, slot) * elapsed / HealthyRun.SLOT_MILLIS;
    long units = (sumBefore(slot) + partial) / Resampling.WHOLE;
    return units / unitsPerOne;
  }

  private long sumBefore(int slot) {
    int cursor = stepsTo(slot, 0) <= stepsTo(slot, 1) ? 0 : 1;
    if (stepsTo(slot, cursor) > MAX_STEPS) {
      cursor = 1 - lastUsed;
      positions[cursor] = Resampling.checkpointAt(slot);
      sums[cursor] = resampling.amountBefore(amounts, positions[cursor]);
    }

    long sum = sums[cursor];
    for (int each = positions[cursor]; each < slot; each++) {
      sum += resampling.amount(amounts, each);
    }
    positions[cursor] = slot;
    sums[cursor] = sum;
    lastUsed = cursor;
    return sum;
  }

  private int stepsTo(int slot, int cursor) {
    return slot < positions[cursor] ? Integer.MAX_VALUE : slot - positions[cursor];
  }
}
