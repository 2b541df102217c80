package dev.skew.world.check;

import java.util.Arrays;

/**
 * A ring buffer of a few numbers per log index, which grows to a limit and then evicts the lowest
 * index.
 */
final class EntryWindow {

  /** Marks an index without a stored number. */
  static final long MISSING = Long.MIN_VALUE;

  private static final int INITIAL_CAPACITY = 1 << 10;

  private final int limit;
  private final int width;
  private long[] numbers;
  private int capacity = INITIAL_CAPACITY;
  private long first = 1;
  private long next = 1;

  /**
   * @param limit the maximum number of indexes, a power of two
   * @param width the numbers per index
   */
  EntryWindow(int limit, int width) {
    this.limit = limit;
    this.width = width;
    this.numbers = new long[INITIAL_CAPACITY * width];
    Arrays.fill(numbers, MISSING);
  }

  /** Returns a number, or {@link #MISSING} if it is absent or evicted. */
  long get(long index, int column) {
    return index < first || index >= next ? MISSING : numbers[offset(index) + column];
  }

  /** Stores a number, unless its index has been evicted. */
  void put(long index, int column, long number) {
    if (index >= next) {
      extendTo(index);
    }
    if (index >= first) {
      numbers[offset(index) + column] = number;
    }
  }

  void discardBelow(long index) {
    if (index >= next) {
      first = index;
      next = index;
    } else {
      first = Math.max(first, index);
    }
  }

  long first() {
    return first;
  }

  private void extendTo(long index) {
    if (index - first >= limit) {
      discardBelow(index - limit + 1);
    }
    while (index - first >= capacity) {
      grow();
    }
    for (; next <= index; next++) {
      int offset = offset(next);
      Arrays.fill(numbers, offset, offset + width, MISSING);
    }
  }

  private void grow() {
    long[] old = numbers;
    int oldMask = capacity - 1;
    capacity *= 2;
    numbers = new long[capacity * width];
    for (long index = first; index < next; index++) {
      System.arraycopy(old, (int) (index & oldMask) * width, numbers, offset(index), width);
    }
  }

  private int offset(long index) {
    return (int) (index & capacity - 1) * width;
  }

  /** Estimated heap of the ring. */
  long estimatedBytes() {
    return (long) Long.BYTES * numbers.length;
  }
}
