package dev.skew.world.raft;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A member's immutable log: its last snapshot and the retained entries. Appending to the newest
 * view reuses the array's free capacity; any other append copies the entries.
 */
public final class RaftLog {

  /** The result of {@link #termAt} for an index outside the log. */
  public static final long UNKNOWN_TERM = -1;

  private static final int MIN_CAPACITY = 16;

  /** Slots below {@code used} never change; only a view that ends there may append in place. */
  private static final class Slots {
    private final @Nullable Entry[] items;
    private int used;

    Slots(int capacity, int used) {
      this.items = new Entry[capacity];
      this.used = used;
    }
  }

  private final Snapshot snapshot;
  private final long base; // index before the first retained entry
  private final long baseTerm;
  private final Slots slots;
  private final int from;
  private final int to;

  private RaftLog(Snapshot snapshot, long base, long baseTerm, Slots slots, int from, int to) {
    this.snapshot = snapshot;
    this.base = base;
    this.baseTerm = baseTerm;
    this.slots = slots;
    this.from = from;
    this.to = to;
  }

  /** A log with only a snapshot. */
  public static RaftLog startingAt(Snapshot snapshot) {
    return new RaftLog(
        snapshot, snapshot.index(), snapshot.term(), new Slots(MIN_CAPACITY, 0), 0, 0);
  }

  /** A log as read from disk: a snapshot and the entries after it. */
  public static RaftLog of(Snapshot snapshot, EntryList entries) {
    return startingAt(snapshot).replaceFrom(snapshot.index() + 1, entries);
  }

  /** The last snapshot; entries before its index may still be retained. */
  public Snapshot snapshot() {
    return snapshot;
  }

  /** The index of the first retained entry, or {@link #lastIndex} + 1 if there is none. */
  public long firstIndex() {
    return base + 1;
  }

  public long lastIndex() {
    return base + (to - from);
  }

  public long lastTerm() {
    return to == from ? baseTerm : Objects.requireNonNull(slots.items[to - 1]).term();
  }

  /** The term at an index, or {@link #UNKNOWN_TERM} if it is compacted or beyond the end. */
  public long termAt(long index) {
    if (index == base) {
      return baseTerm;
    }
    return index < base || index > lastIndex() ? UNKNOWN_TERM : entryAt(index).term();
  }

  /** The entry at an index from {@link #firstIndex} to {@link #lastIndex}. */
  public Entry entryAt(long index) {
    if (index <= base || index > lastIndex()) {
      throw new IndexOutOfBoundsException(
          "no entry " + index + " in a log that holds " + indexRange());
    }
    return Objects.requireNonNull(slots.items[slot(index)]);
  }

  /** The entries from {@code first} to {@code last}, inclusive; empty if {@code first > last}. */
  public EntryList slice(long first, long last) {
    if (first > last) {
      return EntryList.EMPTY;
    }
    if (first <= base || last > lastIndex()) {
      throw new IndexOutOfBoundsException(
          "slice [" + first + ", " + last + "] of a log that holds " + indexRange());
    }
    return new EntryList(slots.items, slot(first), slot(last) + 1);
  }

  /** The entries from {@code first} on, at most {@code maxBytes} of them but at least one. */
  public EntryList sliceFrom(long first, long maxBytes) {
    long last = first - 1;
    long bytes = 0;
    while (last < lastIndex()) {
      bytes += entryAt(last + 1).sizeBytes();
      if (bytes > maxBytes && last >= first) {
        break;
      }
      last++;
    }
    return slice(first, last);
  }

  /** Whether a log with this last entry is at least as up to date as this one (paper §5.4.1). */
  public boolean isNotNewerThan(long otherLastTerm, long otherLastIndex) {
    return otherLastTerm > lastTerm()
        || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex());
  }

  /** Replaces the entries from {@code index} on with {@code entries}, which must start there. */
  RaftLog replaceFrom(long index, EntryList entries) {
    if (!entries.isEmpty() && entries.first().index() != index) {
      throw new IllegalArgumentException("entries " + entries + " do not begin at " + index);
    }
    Slots target = ensureCapacity(slot(index), entries.size());
    int keptFrom = target == slots ? from : 0;
    int end = target.used;
    entries.copyInto(target.items, end);
    target.used = end + entries.size();
    return new RaftLog(snapshot, base, baseTerm, target, keptFrom, target.used);
  }

  RaftLog append(Entry entry) {
    Slots target = ensureCapacity(to, 1);
    int keptFrom = target == slots ? from : 0;
    target.items[target.used++] = entry;
    return new RaftLog(snapshot, base, baseTerm, target, keptFrom, target.used);
  }

  /** Replaces the whole log with a received snapshot. */
  RaftLog restoredFrom(Snapshot received) {
    return startingAt(received);
  }

  /** Records a local snapshot and discards the entries more than {@code kept} behind it. */
  RaftLog compactedTo(Snapshot taken, long kept) {
    long newBase = Math.max(base, Math.min(taken.index() - kept, lastIndex()));
    return new RaftLog(taken, newBase, termAt(newBase), slots, from + (int) (newBase - base), to);
  }

  /**
   * The largest index up to {@code index} whose term is at most {@code term}, which etcd 3.5 uses
   * to skip conflicting terms. An index beyond the log is returned unchanged.
   */
  long lastIndexWithin(long index, long term) {
    if (index > lastIndex()) {
      return index;
    }
    long candidate = index;
    while (candidate > base && termAt(candidate) > term) {
      candidate--;
    }
    return candidate;
  }

  private String indexRange() {
    return "[" + firstIndex() + ", " + lastIndex() + "]";
  }

  private int slot(long index) {
    return from + (int) (index - base - 1);
  }

  /** Returns slots with the first {@code end - from} entries and room for {@code count} more. */
  private Slots ensureCapacity(int end, int count) {
    if (end == slots.used && end + count <= slots.items.length) {
      return slots;
    }
    int kept = end - from;
    Slots copy = new Slots(Math.max(MIN_CAPACITY, 2 * (kept + count)), kept);
    System.arraycopy(slots.items, from, copy.items, 0, kept);
    return copy;
  }
}
