package dev.skew.world.check;

import java.util.Arrays;
import java.util.function.LongPredicate;

/** The start and acknowledgment times of the acknowledged writes to one key. */
final class AcknowledgedTimes {

  /** The limit per key, at which the older half is dropped. */
  static final int MAX_RETAINED = 1 << 15;

  private long[] startTimesNanos = new long[4];
  private long[] endTimesNanos = new long[4];
  private int size;
  private long lastDroppedNanos = -1;
  private long droppedCount;

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  void add(long startNanos, long endNanos) {
    if (size == MAX_RETAINED) {
      dropOlderHalf();
    }
    if (size == startTimesNanos.length) {
      startTimesNanos = Arrays.copyOf(startTimesNanos, size * 2);
      endTimesNanos = Arrays.copyOf(endTimesNanos, size * 2);
    }
    startTimesNanos[size] = startNanos;
    endTimesNanos[size] = endNanos;
    size++;
  }

  long countAfter(long nanos, LongPredicate isSettled, boolean onlySettled) {
    long count = 0;
    for (int i = 0; i < size; i++) {
      boolean after = startTimesNanos[i] > nanos;
      count += after && (!onlySettled || isSettled.test(endTimesNanos[i])) ? 1 : 0;
    }
    return count;
  }

  /** When the last of the settled writes started; negative if there is none. */
  long lastStartNanos(LongPredicate isSettled) {
    long last = -1;
    for (int i = 0; i < size; i++) {
      if (isSettled.test(endTimesNanos[i])) {
        last = Math.max(last, startTimesNanos[i]);
      }
    }
    return last;
  }

  /** Drops the writes that started after the given time. */
  void removeAfter(long nanos) {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      if (startTimesNanos[i] <= nanos) {
        startTimesNanos[kept] = startTimesNanos[i];
        endTimesNanos[kept++] = endTimesNanos[i];
      }
    }
    size = kept;
  }

  boolean hasDroppedAfter(long nanos) {
    return lastDroppedNanos > nanos;
  }

  long droppedCount() {
    return droppedCount;
  }

  void dropOlderHalf() {
    int half = size / 2;
    for (int i = 0; i < half; i++) {
      lastDroppedNanos = Math.max(lastDroppedNanos, startTimesNanos[i]);
    }
    startTimesNanos = Arrays.copyOfRange(startTimesNanos, half, size);
    endTimesNanos = Arrays.copyOfRange(endTimesNanos, half, size);
    size -= half;
    droppedCount += half;
  }
}
