package dev.skew.observe.history;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.LongToDoubleFunction;

/**
 * Fills history with random blocks of consecutive slots of the healthy runs. All series share the
 * draw, so they stay consistent with each other, and each block is chosen to fit the {@link
 * Backlogs} of its neighbor. Under a daily curve, a slot blends the two runs whose loads are
 * nearest to its own or, if it {@link #isQuiet}, takes one of them.
 *
 * <p>A <em>cell</em> is one slot of one run, numbered run by run. Weights are integers, so a sum
 * does not depend on the order in which history is read.
 */
final class Resampling {

  /** The weight of a whole slot. */
  static final int WHOLE = 1 << 8;

  private static final int CHECKPOINT_SLOTS = 128;

  private static final int MAX_BLOCK_SLOTS = 11;

  /** The number of random blocks of which the best fitting one is taken. */
  private static final int CANDIDATES = 8;

  /** The oldest slots, which precede the first sample, cancel what is left of the drift. */
  private static final int CLOSING_SLOTS = 6;

  /** Up to this many requests per second, counting noise hides the steps of whole slots. */
  private static final double QUIET_LOAD = 2;

  private final boolean isQuiet;
  private final long endMillis;
  private final int runSlots;
  private final short[] cells;

  /** The weight of the same slot in the run with the next higher load. */
  private final short[] blends;

  /** The total weight of each cell before every {@link #CHECKPOINT_SLOTS}th slot. */
  private final int[][] checkpoints;

  /**
   * @param own the run that equals the real one until history ends
   * @param runs the runs, in order of load
   * @param load the load at a time since the epoch
   */
  Resampling(
      HealthyRun own, List<HealthyRun> runs, int slots, LongToDoubleFunction load, Seed seed) {
    double peak = runs.get(runs.size() - 1).load();
    this.isQuiet = peak > 0 && peak <= QUIET_LOAD;
    this.endMillis = own.millisAt(HealthyRun.JOIN);
    this.runSlots = runs.get(0).slots();
    this.cells = new short[slots];
    this.blends = new short[slots];
    this.checkpoints = new int[slots / CHECKPOINT_SLOTS + 1][];

    draw(runs, new Backlogs(own, runs), load, seed.random());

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

  /** The draw goes backward, from the state in which the run starts. */
  private void draw(
      List<HealthyRun> runs, Backlogs backlogs, LongToDoubleFunction load, RandomSource random) {
    double step = isQuiet ? 1 : 1.0 / WHOLE;
    double remainder = 0;
    int recorded = 0;
    int left = 0;
    for (int slot = cells.length - 1; slot >= 0; slot--) {
      double exact = runs.size() == 1 ? 0 : level(runs, load.applyAsDouble(millisAt(slot)));
      double rounded = Math.rint((exact + remainder) / step) * step;
      double run = Math.max(0, Math.min(rounded, runs.size() - 1));
      remainder += exact - run;

      if (slot < CLOSING_SLOTS) {
        recorded = best(runSlots, i -> i, each -> backlogs.offset(run, each, each));
      } else if (left-- == 0) {
        int more = random.nextInt(MAX_BLOCK_SLOTS);
        left = more;
        recorded =
            best(
                CANDIDATES,
                i -> random.nextInt(runSlots),
                last ->
                    backlogs.mismatch(run, last)
                        + backlogs.offset(run, Math.floorMod(last - more, runSlots), last));
      } else {
        recorded = Math.floorMod(recorded - 1, runSlots);
      }
      backlogs.prepend(run, recorded);
      cells[slot] = (short) (((int) run) * runSlots + recorded);
      blends[slot] = (short) Math.round((run - (int) run) * WHOLE);
    }
  }

  /** The first candidate with the lowest cost. */
  private static int best(int count, IntUnaryOperator candidates, IntToDoubleFunction cost) {
    int best = 0;
    double lowest = Double.POSITIVE_INFINITY;
    for (int i = 0; i < count; i++) {
      int candidate = candidates.applyAsInt(i);
      double each = cost.applyAsDouble(candidate);
      if (each < lowest) {
        best = candidate;
        lowest = each;
      }
    }
    return best;
  }

  /** Whether requests are so rare that slots are replayed whole, which needs no rounding. */
  boolean isQuiet() {
    return isQuiet;
  }

  /** The number of slots in each healthy run. */
  int runSlots() {
    return runSlots;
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
