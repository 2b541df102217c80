package dev.skew.serve.sandbox;

import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Divides a simulation into slices of a few milliseconds of wall time. A slice can only end between
 * two steps of virtual time, so the step size adapts until a slice takes two to eight steps.
 */
final class Slicer {

  /** The wall time after which a slice takes no further step. */
  private static final long SLICE_WALL_NANOS = 4_000_000;

  private static final long SLOW_STEP_WALL_NANOS = SLICE_WALL_NANOS / 2;
  private static final long FAST_STEP_WALL_NANOS = SLICE_WALL_NANOS / 8;
  private static final long FIRST_STEP_NANOS = 10_000_000;

  private final LongSupplier wallNanos;

  /** In virtual time, from 1 to {@link MemoryBudget#MAX_STEP_NANOS}. */
  private long stepNanos = FIRST_STEP_NANOS;

  Slicer(LongSupplier wallNanos) {
    this.wallNanos = wallNanos;
  }

  /**
   * Takes steps until the slice is used up or no work remains.
   *
   * @param step advances the simulation by at most the given virtual time
   */
  void runSlice(BooleanSupplier hasWork, LongConsumer step) {
    long sliceStart = wallNanos.getAsLong();
    long stepStart = sliceStart;
    while (stepStart - sliceStart < SLICE_WALL_NANOS && hasWork.getAsBoolean()) {
      step.accept(stepNanos);
      long stepEnd = wallNanos.getAsLong();
      adaptStep(stepEnd - stepStart);
      stepStart = stepEnd;
    }
  }

  private void adaptStep(long tookWallNanos) {
    if (tookWallNanos > SLOW_STEP_WALL_NANOS) {
      stepNanos = Math.max(1, stepNanos / 2);
    } else if (tookWallNanos < FAST_STEP_WALL_NANOS) {
      stepNanos = Math.min(MemoryBudget.MAX_STEP_NANOS, stepNanos * 2);
    }
  }
}
