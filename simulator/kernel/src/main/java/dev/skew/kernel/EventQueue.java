package dev.skew.kernel;

import static dev.skew.kernel.Checks.check;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The simulation's only source of time: pending events, ordered by (virtual time, sequence).
 *
 * <p>A hierarchical timing wheel over all 63 bits of time (Varghese and Lauck, SOSP 1987), used as
 * a radix heap (Ahuja, Mehlhorn, Orlin, Tarjan, JACM 1990). An event's bucket is given by the
 * position and value of the highest base-64 digit in which its due time differs from {@code base},
 * the time of the last event that ran. Time is monotonic, so an event only moves to lower levels,
 * at most ten times and typically twice. Buckets are FIFO lists, and events with equal due times
 * share a bucket, so the sequence need not be stored.
 *
 * <p>Event slots are reused, so scheduling allocates nothing. Not thread-safe.
 */
public final class EventQueue {

  private static final int DIGIT_BITS = 6;
  private static final int DIGITS = 1 << DIGIT_BITS;
  private static final int LEVELS = 11;
  private static final int NONE = -1;

  /** Sentinel for {@code nextNanos}: the next event must be searched for. */
  private static final long UNKNOWN = Long.MIN_VALUE;

  private static final int SLOT_BITS = 24;
  private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;

  private final int[] heads = new int[LEVELS * DIGITS];
  private final int[] tails = new int[LEVELS * DIGITS];
  private final long[] occupiedDigits = new long[LEVELS];
  private int occupiedLevels;
  private long base;

  private int nextSlot = NONE;
  private long nextNanos = Long.MAX_VALUE;

  private long[] dueTimes = new long[64];
  private long[] handles = new long[64];
  private int[] successors = new int[64];
  private int[] predecessors = new int[64];
  private @Nullable EventTarget[] targets = new EventTarget[64];
  private @Nullable Object[] payloads = new Object[64];
  private int firstFree = NONE;
  private int slotCount;
  private int size;

  private long nowNanos;
  private long sequence;
  private long ranCount;
  private long history = 0x3c6ef372fe94f82bL;

  public EventQueue() {
    Arrays.fill(heads, NONE);
  }

  /** Returns the virtual time in nanoseconds since the start of the run. */
  public long nowNanos() {
    return nowNanos;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  public int size() {
    return size;
  }

  /** Returns the due time of the next event, or {@link Long#MAX_VALUE} if there is none. */
  public long nextDueNanos() {
    if (nextNanos == UNKNOWN) {
      findNext();
    }
    return nextNanos;
  }

  /**
   * Returns a hash of the due times of all executed events. Sequence numbers are excluded, so
   * scheduling a later event does not change the hash before it runs.
   */
  public long history() {
    return history;
  }

  /**
   * Schedules an event; events with the same due time run in scheduling order.
   *
   * @param dueNanos virtual time, not before now
   * @return a handle for {@link #cancel}
   */
  public long schedule(long dueNanos, EventTarget target, @Nullable Object payload) {
    if (dueNanos < nowNanos) {
      check(/* condition= */ false, "event due at %d ns, before now %d ns", dueNanos, nowNanos);
    }
    int slot = allocateSlot();
    long handle = sequence++ << SLOT_BITS | slot;
    dueTimes[slot] = dueNanos;
    handles[slot] = handle;
    targets[slot] = target;
    payloads[slot] = payload;
    append(slot, dueNanos);
    size++;
    if (dueNanos < nextNanos) {
      nextNanos = dueNanos;
      nextSlot = slot;
    }
    return handle;
  }

  /** Returns a pending event's payload; null if it has none, has run or was canceled. */
  public @Nullable Object payload(long handle) {
    int slot = (int) handle & SLOT_MASK;
    return slot < slotCount && handles[slot] == handle ? payloads[slot] : null;
  }

  /** Cancels an event; returns false if it has already run or been canceled. */
  public boolean cancel(long handle) {
    int slot = (int) handle & SLOT_MASK;
    if (slot >= slotCount || handles[slot] != handle) {
      return false;
    }
    unlink(slot, bucketOf(dueTimes[slot]));
    if (slot == nextSlot) {
      invalidateNext();
    }
    releaseSlot(slot);
    return true;
  }

  /** Returns the number of executed events. */
  public long ranCount() {
    return ranCount;
  }

  /** Advances time to the next event and runs it; returns false if there is none. */
  public boolean runNext() {
    if (nextNanos == UNKNOWN) {
      findNext();
    }
    int slot = nextSlot;
    if (slot == NONE) {
      return false;
    }
    long dueNanos = nextNanos;
    removeNext(slot, dueNanos);
    nowNanos = dueNanos;
    ranCount++;
    history = Long.rotateLeft((history ^ dueNanos) * 0x9fb21c651e98df25L, 29);
    EventTarget target = targets[slot];
    Object payload = payloads[slot];
    releaseSlot(slot);
    if (target != null) {
      target.onEvent(payload);
    }
    return true;
  }

  /** Advances time; no event may be due before {@code nanos}. */
  public void advanceTo(long nanos) {
    check(nanos >= nowNanos, "time cannot go back from %d ns to %d ns", nowNanos, nanos);
    check(nextDueNanos() >= nanos, "an event is due before %d ns", nanos);
    nowNanos = nanos;
  }

  /** Finds the earliest event in the lowest non-empty bucket; a level 0 bucket has one due time. */
  private void findNext() {
    if (occupiedLevels == 0) {
      nextSlot = NONE;
      nextNanos = Long.MAX_VALUE;
      return;
    }
    int level = Integer.numberOfTrailingZeros(occupiedLevels);
    int digit = Long.numberOfTrailingZeros(occupiedDigits[level]);
    int earliest = heads[level << DIGIT_BITS | digit];
    long earliestNanos = dueTimes[earliest];
    if (level > 0) {
      for (int slot = successors[earliest]; slot != NONE; slot = successors[slot]) {
        if (dueTimes[slot] < earliestNanos) {
          earliest = slot;
          earliestNanos = dueTimes[slot];
        }
      }
    }
    nextSlot = earliest;
    nextNanos = earliestNanos;
  }

  /** Removes the next event and redistributes the rest of its bucket relative to its due time. */
  private void removeNext(int slot, long dueNanos) {
    int bucket = bucketOf(dueNanos);
    unlink(slot, bucket);
    base = dueNanos;
    invalidateNext();
    int rest = heads[bucket];
    if (rest == NONE) {
      return;
    }
    if (bucket < DIGITS) {
      nextSlot = rest;
      nextNanos = dueNanos;
      return;
    }
    clear(bucket);
    redistribute(rest);
  }

  private void redistribute(int first) {
    int earliest = first;
    long earliestNanos = Long.MAX_VALUE;
    for (int slot = first; slot != NONE; ) {
      int following = successors[slot];
      long time = dueTimes[slot];
      if (time < earliestNanos) {
        earliest = slot;
        earliestNanos = time;
      }
      append(slot, time);
      slot = following;
    }
    nextSlot = earliest;
    nextNanos = earliestNanos;
  }

  private void invalidateNext() {
    nextSlot = NONE;
    nextNanos = UNKNOWN;
  }

  /** A level covers {@link #DIGIT_BITS} bits; 43 / 256 divides by six, exactly below 64. */
  private int bucketOf(long dueNanos) {
    int highestBit = 63 - Long.numberOfLeadingZeros((dueNanos ^ base) | 1);
    int level = (highestBit * 43) >>> 8;
    int digit = (int) (dueNanos >>> (level * DIGIT_BITS)) & (DIGITS - 1);
    return level << DIGIT_BITS | digit;
  }

  private void append(int slot, long dueNanos) {
    int bucket = bucketOf(dueNanos);
    successors[slot] = NONE;
    if (heads[bucket] == NONE) {
      int level = bucket >>> DIGIT_BITS;
      heads[bucket] = slot;
      predecessors[slot] = NONE;
      occupiedDigits[level] |= 1L << bucket;
      occupiedLevels |= 1 << level;
    } else {
      int last = tails[bucket];
      successors[last] = slot;
      predecessors[slot] = last;
    }
    tails[bucket] = slot;
  }

  private void unlink(int slot, int bucket) {
    int before = predecessors[slot];
    int after = successors[slot];
    if (before == NONE) {
      heads[bucket] = after;
    } else {
      successors[before] = after;
    }
    if (after != NONE) {
      predecessors[after] = before;
    } else if (before != NONE) {
      tails[bucket] = before;
    } else {
      clear(bucket);
    }
  }

  private void clear(int bucket) {
    int level = bucket >>> DIGIT_BITS;
    heads[bucket] = NONE;
    occupiedDigits[level] &= ~(1L << bucket);
    if (occupiedDigits[level] == 0) {
      occupiedLevels &= ~(1 << level);
    }
  }

  private int allocateSlot() {
    int slot = firstFree;
    if (slot != NONE) {
      firstFree = successors[slot];
      return slot;
    }
    if (slotCount == dueTimes.length) {
      grow();
    }
    return slotCount++;
  }

  private void releaseSlot(int slot) {
    targets[slot] = null;
    payloads[slot] = null;
    handles[slot] = NONE;
    successors[slot] = firstFree;
    firstFree = slot;
    size--;
  }

  private void grow() {
    check(slotCount < SLOT_MASK, "more than %d events are pending", SLOT_MASK);
    int capacity = slotCount * 2;
    dueTimes = Arrays.copyOf(dueTimes, capacity);
    handles = Arrays.copyOf(handles, capacity);
    successors = Arrays.copyOf(successors, capacity);
    predecessors = Arrays.copyOf(predecessors, capacity);
    targets = Arrays.copyOf(targets, capacity);
    payloads = Arrays.copyOf(payloads, capacity);
  }
}
