package dev.skew.world.check;

import dev.skew.kernel.Fnv;
import dev.skew.kernel.SequenceMap;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The writes to each key, with their sessions and times, shared by the checkers.
 *
 * <p>The latest writes of a key are retained in full. Older ones are reduced to a digest and a
 * settle time, up to a limit; beyond it they are evicted, as {@link #hasEvicted} reports.
 */
final class WriteLog implements HistoryObserver {

  /** The value is not in the retained history. */
  static final long UNKNOWN_VALUE = RecentMap.MISSING;

  private static final int FULL_WRITES_PER_KEY = 64;
  static final int DEFAULT_DIGEST_LIMIT = 1 << 20;
  private static final long REJECTED = -2;
  private static final long BEFORE_ALL = -1;

  /** The writes of one key. */
  static final class KeyWrites {

    final String key;

    /** The key's position in order of first use, from 0. */
    final int number;

    /** The kind of key that it is, if its values do not identify its writes; otherwise empty. */
    private String uncheckedKind = "";

    /** The latest time at which the key may have been written. */
    long lastWriteNanos = BEFORE_ALL;

    /** Whether the outcome of any of its writes has been unknown to the client. */
    boolean hasTimedOut;

    final AcknowledgedTimes acknowledged = new AcknowledgedTimes();

    private @Nullable KnownWrite newest;
    private final ArrayDeque<KnownWrite> completed = new ArrayDeque<>();
    private long deletedNanos = BEFORE_ALL;

    /** The deletions that the store has not answered, and those whose clients still wait. */
    private int openDeletions;

    private int awaitedDeletions;
    private long deletionTimedOutNanos = BEFORE_ALL;

    KeyWrites(String key, int number) {
      this.key = key;
      this.number = number;
    }

    boolean isUnchecked() {
      return !uncheckedKind.isEmpty();
    }

    String whyUnchecked() {
      return uncheckedKind + " are not checked, such as " + key;
    }

    /**
     * The write of a value, if it is retained in full. Values are unique, and most reads return a
     * recent one.
     */
    @Nullable KnownWrite find(String value) {
      int hash = value.hashCode(); // cached, and rejects most unequal strings
      KnownWrite write = newest;
      while (write != null && (write.value.hashCode() != hash || !write.value.equals(value))) {
        write = write.older;
      }
      return write;
    }

    private void add(KnownWrite write) {
      if (newest != null) {
        newest.newer = write;
        write.older = newest;
      }
      newest = write;
    }

    private void remove(KnownWrite write) {
      if (write.newer == null) {
        newest = write.older;
      } else {
        write.newer.older = write.older;
      }
      if (write.older != null) {
        write.older.newer = write.newer;
      }
      write.newer = null;
      write.older = null;
    }

    /** The completed writes that are retained in full, in order of completion. */
    Iterable<KnownWrite> completed() {
      return completed;
    }

    /** The time by which the key was last known to be absent. */
    long absenceSettledNanos() {
      return openDeletions > 0 ? KnownWrite.NEVER : deletedNanos;
    }

    /** Whether a deletion can still take effect, although its client has given up. */
    boolean hasAbandonedDeletion() {
      return openDeletions > awaitedDeletions;
    }

    /** The last time at which a client waited for a deletion that may have taken effect. */
    long deletionAwaitedNanos() {
      return awaitedDeletions > 0
          ? KnownWrite.NEVER
          : Math.max(deletedNanos, deletionTimedOutNanos);
    }

    private void onDeletionEnded(Completion completion) {
      awaitedDeletions--;
      if (completion.outcome() == Outcome.UNKNOWN) {
        deletionTimedOutNanos = completion.atNanos();
      }
    }
  }

  private final Map<String, KeyWrites> keys = new HashMap<>(); // never iterated
  private final List<KeyWrites> byNumber = new ArrayList<>();
  private KeyWrites latest = new KeyWrites("", 0);
  private @Nullable String latestKey;
  private final SequenceMap<List<KnownWrite>> inFlight = new SequenceMap<>();
  private final RecentMap digests;
  private long fullWriteCount;

  WriteLog(int digestLimit) {
    this.digests = new RecentMap(digestLimit);
  }

  int keyCount() {
    return keys.size();
  }

  /** The writes of a key, created on first use. */
  @SuppressWarnings("ReferenceEquality") // several checkers look up the same key in turn
  KeyWrites of(String key) {
    if (latestKey != key) {
      KeyWrites writes = keys.get(key);
      if (writes == null) {
        writes = new KeyWrites(key, keys.size());
        keys.put(key, writes);
        byNumber.add(writes);
      }
      latest = writes;
      latestKey = key;
    }
    return latest;
  }

  /** The writes of a key, unless it has never been used. */
  @Nullable KeyWrites find(String key) {
    return keys.get(key);
  }

  void onAmbiguousValue(String key) {
    of(key).uncheckedKind = "keys with ambiguous values";
  }

  /** All keys, in order of first use. */
  List<KeyWrites> keys() {
    return byNumber;
  }

  /** The writes of an operation that is in flight or currently completing. */
  List<KnownWrite> writesOf(Invocation invocation) {
    List<KnownWrite> writes = inFlight.get(invocation.id());
    return writes == null ? List.of() : writes;
  }

  /** Whether digests were evicted, so that an unknown value may have been written. */
  boolean hasEvicted() {
    return digests.hasEvicted();
  }

  /** Whether the write of a value failed definitely. */
  boolean isRejected(KeyWrites writes, String value) {
    KnownWrite write = writes.find(value);
    return write != null ? write.rejected : digests.get(digest(writes.key, value)) == REJECTED;
  }

  /**
   * The time by which a value had definitely been written.
   *
   * @return {@link #UNKNOWN_VALUE} if it was not written, {@link KnownWrite#NEVER} if that is
   *     indeterminate
   */
  long settledNanos(KeyWrites writes, String value) {
    KnownWrite write = writes.find(value);
    if (write != null) {
      return write.rejected ? UNKNOWN_VALUE : write.settledNanos;
    }
    long settled = digests.get(digest(writes.key, value));
    return settled == REJECTED ? UNKNOWN_VALUE : settled;
  }

  @Override
  public void onInvoked(Invocation invocation) {
    Operation operation = invocation.operation();
    if (!operation.isWrite()) {
      return;
    }
    List<KnownWrite> writes = new ArrayList<>(1);
    if (operation instanceof Operation.Put put) {
      writes.add(new KnownWrite(of(put.key()), put.value(), /* isDeletion= */ false, invocation));
    } else if (operation instanceof Operation.CompareAndSet write) {
      writes.add(new KnownWrite(of(write.key()), write.value(), false, invocation));
    } else if (operation instanceof Operation.Delete delete) {
      String name = "\0deletion " + invocation.id();
      writes.add(new KnownWrite(of(delete.key()), name, /* isDeletion= */ true, invocation));
    } else if (operation instanceof Operation.Transaction transaction) {
      for (Operation.Put put : transaction.puts()) {
        writes.add(new KnownWrite(of(put.key()), put.value(), /* isDeletion= */ false, invocation));
      }
    }
    for (int i = 0; i < writes.size(); i++) {
      begin(writes.get(i));
    }
    inFlight.put(invocation.id(), writes);
  }

  /** Must be called before the checkers are notified. */
  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    List<KnownWrite> completed = writesOf(invocation);
    for (int i = 0; i < completed.size(); i++) {
      KnownWrite write = completed.get(i);
      KeyWrites writes = write.keyWrites;
      complete(write, completion);
      write.completed = true;
      if (write.isDeletion) {
        writes.onDeletionEnded(completion);
      }
      writes.hasTimedOut |= completion.outcome() == Outcome.UNKNOWN;
      write.acknowledged = completion.outcome() == Outcome.OK;
      writes.completed.add(write);
      fullWriteCount++;
      if (writes.completed.size() > FULL_WRITES_PER_KEY) {
        reduceToDigest(writes, writes.completed.remove());
      }
    }
  }

  /** Must be called after the checkers were notified of the completion. */
  void release(Invocation invocation) {
    inFlight.remove(invocation.id());
  }

  @Override
  public void onLateAnswer(Invocation invocation, Completion completion) {
    for (String key : invocation.operation().keys()) {
      KeyWrites writes = of(key);
      for (KnownWrite write : writes.completed) {
        if (write.id == invocation.id()) {
          complete(write, completion);
        }
      }
    }
  }

  /** Records that a read returned a write, which has therefore taken effect. */
  void markObserved(KnownWrite write, long atNanos) {
    write.observed = true;
    write.settledNanos = Math.min(write.settledNanos, atNanos);
  }

  private void begin(KnownWrite write) {
    KeyWrites writes = write.keyWrites;
    writes.add(write);
    writes.lastWriteNanos = write.startNanos;
    if (isMergeable(write.value)) {
      writes.uncheckedKind = "counters and sets";
    }
    if (write.isDeletion) {
      writes.openDeletions++;
      writes.awaitedDeletions++;
    }
  }

  private static void complete(KnownWrite write, Completion completion) {
    KeyWrites writes = write.keyWrites;
    writes.lastWriteNanos = completion.atNanos();
    boolean wasOpen = write.settledNanos == KnownWrite.NEVER && !write.rejected;
    if (completion.outcome() == Outcome.OK) {
      write.settledNanos = Math.min(write.settledNanos, completion.atNanos());
    } else if (completion.outcome() == Outcome.FAILED) {
      write.rejected = true;
    }
    if (write.isDeletion && wasOpen && completion.outcome() != Outcome.UNKNOWN) {
      writes.openDeletions--;
      if (!write.rejected) {
        writes.deletedNanos = completion.atNanos();
      }
    }
  }

  private void reduceToDigest(KeyWrites writes, KnownWrite write) {
    fullWriteCount--;
    write.causes = KnownWrite.NONE;
    writes.remove(write);
    if (!write.isDeletion) {
      digests.put(digest(writes.key, write.value), write.rejected ? REJECTED : write.settledNanos);
    }
  }

  /** Whether a CRDT keyspace interprets a value as a counter or set operation. */
  private static boolean isMergeable(String value) {
    if (value.startsWith("add ") || value.startsWith("remove ")) {
      return true;
    }
    if (value.length() < 2 || (value.charAt(0) != '+' && value.charAt(0) != '-')) {
      return false;
    }
    for (int i = 1; i < value.length(); i++) {
      if (value.charAt(i) < '0' || value.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }

  /** FNV-1a over UTF-16 units, with an end mark between key and value. */
  private static long digest(String key, String value) {
    return Fnv.fold(Fnv.of(key) * Fnv.PRIME, value);
  }

  /** Estimated heap of keys, writes and digests. */
  long estimatedBytes() {
    return keys.size() * 400L + fullWriteCount * 190 + digests.estimatedBytes();
  }
}
