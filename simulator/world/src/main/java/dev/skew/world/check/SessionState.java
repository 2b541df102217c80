package dev.skew.world.check;

import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes and reads of one session, for a bounded number of keys. Evicted state is not checked,
 * so the bound can hide violations but causes no false ones.
 */
final class SessionState {

  /** The size of the direct-mapped table of keys; a power of two. */
  private static final int MAX_KEYS = 1 << 12;

  /** The maximum number of causal predecessors tracked per write. */
  private static final int MAX_CAUSES = 8;

  private static final int MAX_REPLACED = 4;
  private static final int KEY_BYTES = 350;

  private static final @Nullable Replaced[] NONE = {};

  /** The session's state for one key. */
  static final class KeyState {

    private final WriteLog.KeyWrites key;

    /** Its acknowledged write that started last. */
    @Nullable KnownWrite own;

    /** The write that started last among those it has read. */
    @Nullable KnownWrite seen;

    /** The node at which it read that write. */
    @Nullable NodeId seenAt;

    private @Nullable String last;
    private long lastNanos;
    private @Nullable Replaced[] replaced = NONE;
    private int replacedCount;

    private KeyState(WriteLog.KeyWrites key) {
      this.key = key;
    }

    /** Records a read that returned a single value. */
    void onRead(String value, long startNanos, long atNanos) {
      String before = last;
      if (before != null && startNanos >= lastNanos && !isSame(before, value)) {
        if (replacedCount == 0) {
          replaced = new @Nullable Replaced[MAX_REPLACED];
        }
        replaced[replacedCount++ % MAX_REPLACED] = new Replaced(before, value, atNanos);
      }
      last = value;
      lastNanos = atNanos;
    }

    /** The value that the session saw replace this one before a read started, or null. */
    @Nullable String replacementOf(String value, long startNanos) {
      for (Replaced each : replaced) {
        if (each != null && each.atNanos <= startNanos && isSame(each.value, value)) {
          return each.by;
        }
      }
      return null;
    }
  }

  /** Compares the cached hashes first, which rejects most unequal strings. */
  private static boolean isSame(String one, String other) {
    return one.hashCode() == other.hashCode() && one.equals(other);
  }

  private record Replaced(String value, String by, long atNanos) {}

  private @Nullable KeyState[] keys = new @Nullable KeyState[64];
  private final KnownWrite[] causes = new KnownWrite[MAX_CAUSES];
  private final WriteLog.KeyWrites[] causeKeys = new WriteLog.KeyWrites[MAX_CAUSES];
  private final long[] causeNanos = new long[MAX_CAUSES];
  private final LongConsumer onGrowth;
  private int causeCount;
  private int oldest; // index of the oldest cause

  /**
   * @param onGrowth receives the estimated bytes by which this grows
   */
  SessionState(LongConsumer onGrowth) {
    this.onGrowth = onGrowth;
  }

  @SuppressWarnings("ReferenceEquality") // the log has one object per key
  KeyState of(WriteLog.KeyWrites key) {
    int slot = key.number & MAX_KEYS - 1;
    if (slot >= keys.length) {
      int before = keys.length;
      keys = Arrays.copyOf(keys, 2 * Integer.highestOneBit(slot));
      onGrowth.accept(4L * (keys.length - before));
    }
    KeyState known = keys[slot];
    if (known == null || known.key != key) {
      onGrowth.accept(known == null ? KEY_BYTES : 0);
      known = new KeyState(key);
      keys[slot] = known;
    }
    return known;
  }

  /** The state of every retained key. */
  List<KeyState> keys() {
    return Arrays.stream(keys).filter(Objects::nonNull).toList();
  }

  /** The latest write of a key that causally precedes the session's next operation. */
  @SuppressWarnings("ReferenceEquality") // the log has one object per key
  @Nullable KnownWrite causeOf(WriteLog.KeyWrites key) {
    for (int i = 0; i < causeCount; i++) {
      if (causeKeys[i] == key) {
        return causes[i];
      }
    }
    return null;
  }

  /** The writes that causally precede the session's next operation. */
  KnownWrite[] causes() {
    return causeCount == 0 ? KnownWrite.NONE : Arrays.copyOf(causes, causeCount);
  }

  /** Whether a write with this start time, or one of its causes, could be retained as a cause. */
  boolean mayLearnFrom(long startNanos) {
    return causeCount < MAX_CAUSES || startNanos > causeNanos[oldest];
  }

  /** Records a write that the session made or read, or whose effect it read. */
  @SuppressWarnings("ReferenceEquality") // the log has one object per key
  void learn(KnownWrite write) {
    if (!mayLearnFrom(write.startNanos)) {
      return;
    }
    for (int i = 0; i < causeCount; i++) {
      if (causeKeys[i] == write.keyWrites) {
        if (write.startNanos > causeNanos[i]) {
          setCause(i, write);
        }
        return;
      }
    }
    setCause(causeCount < MAX_CAUSES ? causeCount++ : oldest, write);
  }

  private void setCause(int slot, KnownWrite write) {
    causes[slot] = write;
    causeKeys[slot] = write.keyWrites;
    causeNanos[slot] = write.startNanos;
    oldest = 0;
    for (int i = 1; i < causeCount; i++) {
      oldest = causeNanos[i] < causeNanos[oldest] ? i : oldest;
    }
  }
}
