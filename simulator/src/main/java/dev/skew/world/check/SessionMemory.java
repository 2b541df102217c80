package dev.skew.world.check;

import dev.skew.world.topology.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What a session wrote and saw, of so many keys. What is dropped is not judged, so that a bound
 * costs findings and never makes false ones.
 */
final class SessionMemory {

  /** Of two keys whose numbers are so far apart, the one in use is remembered; a power of two. */
  private static final int KEYS = 1 << 12;

  /** How many other keys a write is known to come after. */
  private static final int CAUSES = 8;

  private static final int SUPERSEDED = 4;
  private static final int KEY_BYTES = 350;

  private static final @Nullable Replaced[] NONE = {};

  /** What the session knows of one key. */
  static final class OfKey {

    private final WriteLog.OfKey key;

    /** Of its own acknowledged writes the one that began last. */
    @Nullable KnownWrite own;

    /** Of the writes that it has seen the one that began last. */
    @Nullable KnownWrite seen;

    /** Where it saw that one. */
    @Nullable NodeId seenAt;

    private @Nullable String last;
    private long lastNanos;
    private @Nullable Replaced[] replaced = NONE;
    private int replacedCount;

    private OfKey(WriteLog.OfKey key) {
      this.key = key;
    }

    /** The session found one value. */
    void found(String value, long begunNanos, long atNanos) {
      String before = last;
      if (before != null && begunNanos >= lastNanos && !isSame(before, value)) {
        if (replacedCount == 0) {
          replaced = new @Nullable Replaced[SUPERSEDED];
        }
        replaced[replacedCount++ % SUPERSEDED] = new Replaced(before, value, atNanos);
      }
      last = value;
      lastNanos = atNanos;
    }

    /** What the session saw in the place of a value, before it began a read; null for nothing. */
    @Nullable String replacementOf(String value, long begunNanos) {
      for (Replaced each : replaced) {
        if (each != null && each.atNanos <= begunNanos && isSame(each.value, value)) {
          return each.by;
        }
      }
      return null;
    }
  }

  /** Strings know their hashes by now: most that differ need not be read. */
  private static boolean isSame(String one, String other) {
    return one.hashCode() == other.hashCode() && one.equals(other);
  }

  private record Replaced(String value, String by, long atNanos) {}

  private @Nullable OfKey[] keys = new @Nullable OfKey[64];
  private final KnownWrite[] causes = new KnownWrite[CAUSES];
  private final WriteLog.OfKey[] causeKeys = new WriteLog.OfKey[CAUSES];
  private final long[] causeNanos = new long[CAUSES];
  private final LongConsumer onGrowth;
  private int causeCount;
  private int oldest; // of the causes

  /**
   * @param onGrowth receives the estimated bytes by which this grows
   */
  SessionMemory(LongConsumer onGrowth) {
    this.onGrowth = onGrowth;
  }

  @SuppressWarnings("ReferenceEquality") // a log has one object a key
  OfKey of(WriteLog.OfKey key) {
    int place = key.number & KEYS - 1;
    if (place >= keys.length) {
      int before = keys.length;
      keys = Arrays.copyOf(keys, 2 * Integer.highestOneBit(place));
      onGrowth.accept(4L * (keys.length - before));
    }
    OfKey known = keys[place];
    if (known == null || known.key != key) {
      onGrowth.accept(known == null ? KEY_BYTES : 0);
      known = new OfKey(key);
      keys[place] = known;
    }
    return known;
  }

  /** What the session knows of every key that it remembers. */
  List<OfKey> keys() {
    return Arrays.stream(keys).filter(Objects::nonNull).toList();
  }

  /** The latest write of a key that comes before whatever the session does next. */
  @SuppressWarnings("ReferenceEquality") // a log has one object a key
  @Nullable KnownWrite causeOf(WriteLog.OfKey key) {
    for (int i = 0; i < causeCount; i++) {
      if (causeKeys[i] == key) {
        return causes[i];
      }
    }
    return null;
  }

  /** The writes that come before whatever the session does next. */
  KnownWrite[] causes() {
    return causeCount == 0 ? KnownWrite.NONE : Arrays.copyOf(causes, causeCount);
  }

  /** Whether a write that began then may be news, or any that comes before it. */
  boolean mayLearnFrom(long begunNanos) {
    return causeCount < CAUSES || begunNanos > causeNanos[oldest];
  }

  /** The session learned of a write: by making it, by seeing it, or by seeing what came of it. */
  @SuppressWarnings("ReferenceEquality") // a log has one object a key
  void learn(KnownWrite write) {
    if (!mayLearnFrom(write.begunNanos)) {
      return;
    }
    for (int i = 0; i < causeCount; i++) {
      if (causeKeys[i] == write.ofKey) {
        if (write.begunNanos > causeNanos[i]) {
          setCause(i, write);
        }
        return;
      }
    }
    setCause(causeCount < CAUSES ? causeCount++ : oldest, write);
  }

  private void setCause(int place, KnownWrite write) {
    causes[place] = write;
    causeKeys[place] = write.ofKey;
    causeNanos[place] = write.begunNanos;
    oldest = 0;
    for (int i = 1; i < causeCount; i++) {
      oldest = causeNanos[i] < causeNanos[oldest] ? i : oldest;
    }
  }
}
