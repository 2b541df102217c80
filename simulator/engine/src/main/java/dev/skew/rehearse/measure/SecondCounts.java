package dev.skew.rehearse.measure;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/** Counts operations in every second in which they were in flight. */
final class SecondCounts {

  /** A gap of more than this many mean intervals between operations is a pause of the workload. */
  private static final int PAUSE_INTERVALS = 10;

  private int[] inFlight = {};
  private int[] served = {};
  private int[] inTime = {};
  private int length;

  /** The operations of both. */
  static SecondCounts sum(SecondCounts one, SecondCounts other) {
    SecondCounts sum = new SecondCounts();
    for (SecondCounts part : List.of(one, other)) {
      for (int second = part.length - 1; second >= 0; second--) {
        sum.add(second, part.inFlight[second], part.served[second], part.inTime[second]);
      }
    }
    return sum;
  }

  void add(int second, int all, int succeeded, int succeededInTime) {
    if (second >= inFlight.length) {
      int capacity = Math.max(second + 1, inFlight.length * 2);
      inFlight = Arrays.copyOf(inFlight, capacity);
      served = Arrays.copyOf(served, capacity);
      inTime = Arrays.copyOf(inTime, capacity);
    }
    length = Math.max(length, second + 1);
    inFlight[second] += all;
    served[second] += succeeded;
    inTime[second] += succeededInTime;
  }

  int inFlight(int second) {
    return second < length ? inFlight[second] : 0;
  }

  int failed(int second) {
    return second < length ? inFlight[second] - served[second] : 0;
  }

  /** The number of operations that failed or were late. */
  int affected(int second) {
    return second < length ? inFlight[second] - inTime[second] : 0;
  }

  boolean isFailed(int second) {
    return inFlight(second) > 0 && served[second] == 0;
  }

  boolean isAffected(int second) {
    return inFlight(second) > 0
        && inTime[second] < DegradationMeter.HEALTHY_RATIO * inFlight[second];
  }

  /** The seconds with an operation in flight that meet a condition. */
  BitSet seconds(IntPredicate condition) {
    BitSet seconds = new BitSet(length);
    for (int second = 0; second < length; second++) {
      if (inFlight[second] > 0 && condition.test(second)) {
        seconds.set(second);
      }
    }
    return seconds;
  }

  /** Adds the seconds without operations whose nearest second with operations is in the set. */
  BitSet withIdleSeconds(BitSet seconds) {
    BitSet active = seconds(second -> true);
    BitSet all = (BitSet) seconds.clone();
    int previous = active.nextSetBit(0);
    double pause = PAUSE_INTERVALS * (double) (length - previous) / active.cardinality();
    for (int next = active.nextSetBit(previous + 1);
        next >= 0;
        next = active.nextSetBit(next + 1)) {
      int idle = next - previous - 1;
      if (idle <= pause) {
        all.set(previous + 1, previous + 1 + idle / 2, seconds.get(previous));
        all.set(
            previous + 1 + idle / 2, next - idle / 2, seconds.get(previous) && seconds.get(next));
        all.set(next - idle / 2, next, seconds.get(next));
      }
      previous = next;
    }
    return all;
  }

  long estimatedBytes() {
    return 3L * Integer.BYTES * inFlight.length;
  }
}
