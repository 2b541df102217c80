package dev.skew.world.check;

/**
 * A bounded map from 64-bit digests to numbers. It has two generations, and drops the older one
 * when the newer one is full.
 */
final class RecentMap {

  /** Marks a digest without a stored number. */
  static final long MISSING = Long.MIN_VALUE;

  private static final int INITIAL_CAPACITY = 1 << 10;

  private final int generationSize;
  private Table young = new Table(INITIAL_CAPACITY);
  private Table old = new Table(2);
  private boolean hasEvicted;

  /**
   * @param generationSize the minimum number of digests retained
   */
  RecentMap(int generationSize) {
    this.generationSize = generationSize;
  }

  /** Stores a number, replacing any previous one. */
  void put(long digest, long number) {
    if (young.size == generationSize) {
      hasEvicted |= old.size > 0;
      old = young;
      young = new Table(INITIAL_CAPACITY);
    }
    if (young.needsResize()) {
      young = young.grown();
    }
    young.put(nonZero(digest), number);
  }

  long get(long digest) {
    long number = young.get(nonZero(digest));
    return number == MISSING ? old.get(nonZero(digest)) : number;
  }

  /** Whether a missing digest may have been evicted. */
  boolean hasEvicted() {
    return hasEvicted;
  }

  private static long nonZero(long digest) {
    return digest == 0 ? 1 : digest;
  }

  private static final class Table {

    private final long[] digests;
    private final long[] numbers;
    private final int mask;
    private int size;

    Table(int capacity) {
      this.digests = new long[capacity];
      this.numbers = new long[capacity];
      this.mask = capacity - 1;
    }

    boolean needsResize() {
      return size * 3L >= digests.length * 2L;
    }

    Table grown() {
      Table larger = new Table(digests.length * 2);
      for (int i = 0; i < digests.length; i++) {
        if (digests[i] != 0) {
          larger.put(digests[i], numbers[i]);
        }
      }
      return larger;
    }

    void put(long digest, long number) {
      int slot = slotOf(digest);
      if (digests[slot] == 0) {
        digests[slot] = digest;
        size++;
      }
      numbers[slot] = number;
    }

    long get(long digest) {
      int slot = slotOf(digest);
      return digests[slot] == 0 ? MISSING : numbers[slot];
    }

    private int slotOf(long digest) {
      long mixed = digest * 0x9e3779b97f4a7c15L;
      int slot = (int) (mixed >>> 32) & mask;
      while (digests[slot] != 0 && digests[slot] != digest) {
        slot = slot + 1 & mask;
      }
      return slot;
    }
  }

  /** Estimated heap of both tables. */
  long estimatedBytes() {
    return 2L * Long.BYTES * (young.digests.length + old.digests.length);
  }
}
