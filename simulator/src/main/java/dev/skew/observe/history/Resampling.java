package dev.skew.observe.history;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import java.util.List;
import java.util.function.LongToDoubleFunction;

/**
 * Assigns to each slot of history a random slot of the healthy runs. All series share the draw, so
 * they stay consistent with each other. Under a daily curve, a slot blends the two runs whose loads
 * are nearest to its own.
 *
 * <p>A <em>cell</em> is one slot of one run, numbered run by run. Weights are integers, so a sum
 * does not depend on the order in which history is read.
 */
final class Resampling {

  /** The weight of a whole slot. */
  static final int WHOLE = 1 << 8;

  private static final int CHECKPOINT_SLOTS = 128;

  private final long endMillis;
  private final int runSlots;
  private final short[] cells;

  /** The weight of the same slot in the run with the next higher load. */
  private final short[] blends;

  /** The total weight of each cell before every {@link #CHECKPOINT_SLOTS}th slot. */
  private final int[][] checkpoints;

  /**
   * @param runs in order of load
   * @param endMillis when the last slot ends, since the epoch
   * @param load the load at a time since the epoch
   */
  Resampling(
      List<HealthyRun> runs, long endMillis, int slots, LongToDoubleFunction load, Seed seed) {
    this.endMillis = endMillis;
    this.runSlots = runs.get(0).slots();
    this.cells = new short[slots];
    this.blends = new short[slots];
    this.checkpoints = new int[slots / CHECKPOINT_SLOTS + 1][];

    // The draw goes backward, so that a longer history ends in the same way.
    RandomSource random = seed.random();
    for (int slot = slots - 1; slot >= 0; slot--) {
      double level = runs.size() == 1 ? 0 : level(runs, load.applyAsDouble(millisAt(slot)));
      int run = (int) level;
      cells[slot] = (short) (run * runSlots + random.nextInt(runSlots));
      blends[slot] = (short) Math.round((level - run) * WHOLE);
    }

    int[] weights = new int[runs.size() * runSlots];
    for (int slot = 0; slot <= slots; slot++) {
      if (slot % CHECKPOINT_SLOTS == 0) {
        checkpoints[slot / CHECKPOINT_SLOTS] = weights.clone();
      }
      if (slot < slots) {
        weights[cells[slot]] += WHOLE - blends[slot];
        weights[upperCell(slot)] += blends[slot];
      }
    }
  }

  /** The position of a load among the runs, as a fractional index. */
  private static double level(List<HealthyRun> runs, double load) {
    for (int i = 1; i < runs.size(); i++) {
      double lower = runs.get(i - 1).load();
      if (load < runs.get(i).load()) {
        return i - 1 + Math.max(0, load - lower) / (runs.get(i).load() - lower);
      }
    }
    return runs.size() - 1;
  }

  private int upperCell(int slot) {
    return blends[slot] == 0 ? cells[slot] : cells[slot] + runSlots;
  }

  /** When a slot begins, since the epoch. */
  long millisAt(int slot) {
    return endMillis - (cells.length - slot) * HealthyRun.SLOT_MILLIS;
  }

  long endMillis() {
    return endMillis;
  }

  /** The slot that contains a time, or the nearest one. */
  int slotAt(long atMillis) {
    long slot = (atMillis - millisAt(0)) / HealthyRun.SLOT_MILLIS;
    return (int) Math.max(0, Math.min(slot, cells.length - 1));
  }

  /** The value of a slot, from those of the cells. */
  double level(double[] values, int slot) {
    double lower = values[cells[slot]];
    return blends[slot] == 0
        ? lower
        : lower + (values[upperCell(slot)] - lower) * blends[slot] / WHOLE;
  }

  /** The amount of a slot times {@link #WHOLE}, from those of the cells. */
  long amount(long[] amounts, int slot) {
    return amounts[cells[slot]] * (WHOLE - blends[slot]) + amounts[upperCell(slot)] * blends[slot];
  }

  /** The last slot with a checkpoint, up to this one. */
  static int checkpointAt(int slot) {
    return slot - slot % CHECKPOINT_SLOTS;
  }

  /** The sum of the amounts before a slot that has a checkpoint. */
  long amountBefore(long[] amounts, int checkpoint) {
    int[] weights = checkpoints[checkpoint / CHECKPOINT_SLOTS];
    long sum = 0;
    for (int cell = 0; cell < weights.length; cell++) {
      sum += weights[cell] * amounts[cell];
    }
    return sum;
  }

  long estimatedBytes() {
    return 4L * cells.length + checkpoints.length * (20 + 4L * checkpoints[0].length);
  }
}
