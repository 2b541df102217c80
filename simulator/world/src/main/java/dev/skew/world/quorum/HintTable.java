package dev.skew.world.quorum;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.quorum.StoreCounters.Counter;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rows stored for replicas that missed them (hinted handoff, Dynamo section 4.6). They are kept on
 * the coordinator as in Cassandra or, with a sloppy quorum, on the fallback node as in Riak, and
 * are merged per key.
 */
final class HintTable {

  private final StoreContext context;
  private final StoreSettings.Hints settings;
  private final CommitLog log;
  private final FailureDetector liveness;
  private boolean isDisabled;
  private final Map<Integer, Target> targets = new TreeMap<>();
  private final Map<Long, Hint> sent = new HashMap<>(); // never iterated

  /** The hints for one node, oldest first, and how many of the first ones are in flight. */
  private static final class Target {
    final Map<String, Hint> hints = new LinkedHashMap<>();
    int inFlight;

    /** The time of the first write of this outage whose hint was dropped. */
    long droppedNanos = Long.MAX_VALUE;
  }

  private static final class Hint {
    final int target;
    final String key;
    Row row;
    @Nullable Row sentRow; // the row last sent to the target
    long sentId; // 0 unless in flight

    /** The time of the oldest write in the row that the target has not acknowledged. */
    long sinceNanos;

    long sentNanos;

    Hint(int target, KeyedRow keyed) {
      this.target = target;
      this.key = keyed.key();
      this.row = keyed.row();
    }
  }

  HintTable(StoreContext context, CommitLog log, FailureDetector liveness) {
    this.context = context;
    this.settings = context.settings.repair().hints();
    this.log = log;
    this.liveness = liveness;
    for (CommitLog.SavedHint saved : log.savedHints()) {
      KeyedRow keyed = saved.keyed();
      target(saved.target()).hints.put(keyed.key(), new Hint(saved.target(), keyed));
      context.advanceClockTo(context.settings.keyspaceOf(keyed.key()), keyed.row());
    }
  }

  boolean isEnabled() {
    return !isDisabled && settings.windowNanos() != 0;
  }

  /** Hints that are already stored are still delivered. */
  void setEnabled(boolean isEnabled) {
    isDisabled = !isEnabled;
  }

  void start() {
    // Monotonic readings do not survive a restart, so recovered hints age from now.
    for (Target target : targets.values()) {
      target.hints.values().forEach(hint -> hint.sinceNanos = context.localNanos());
    }
    setTimer();
  }

  private void setTimer() {
    context.setTimer(Timers.HINT_REPLAY, settings.replayIntervalNanos());
  }

  /**
   * Stores a hint, unless the target has been down for longer than the hint window.
   *
   * @param isAwaited whether an acknowledgment waits for the sync
   * @return whether the hint was stored
   */
  boolean store(int target, KeyedRow keyed, boolean isAwaited) {
    return store(target, keyed, isAwaited, context.localNanos());
  }

  /** Stores a hint for a write that the target has been missing since the given monotonic time. */
  boolean store(int target, KeyedRow keyed, boolean isAwaited, long sinceNanos) {
    if (context.ring.isRemoved(target)) {
      return false;
    }
    Target state = target(target);
    boolean isPastWindow = liveness.downtimeNanos(target) > settings.windowNanos();
    if (!isEnabled() || isPastWindow) {
      context.counters.increment(Counter.HINTS_DROPPED);
      state.droppedNanos = Math.min(state.droppedNanos, sinceNanos);
      return false;
    }
    Map<String, Hint> hints = state.hints;
    Hint hint = hints.get(keyed.key());
    if (hint == null) {
      hint = new Hint(target, keyed);
      hint.sinceNanos = sinceNanos;
      hints.put(keyed.key(), hint);
    } else {
      hint.row = hint.row.merge(keyed.row());
      hint.sinceNanos = Math.min(hint.sinceNanos, sinceNanos);
    }
    log.appendHint(target, new KeyedRow(keyed.key(), hint.row), isAwaited);
    context.counters.increment(Counter.HINTS_STORED);
    context.record(new StoreEvent.HintStored(context.self, context.ring.at(target), keyed.key()));
    return true;
  }

  /** Merges all hints for a key. */
  @Nullable Row find(String key) {
    Row found = null;
    for (Target target : targets.values()) {
      Hint hint = target.hints.get(key);
      if (hint != null) {
        found = found == null ? hint.row : found.merge(hint.row);
      }
    }
    return found;
  }

  void onTimer() {
    setTimer();
    for (Map.Entry<Integer, Target> entry : targets.entrySet()) {
      if (context.ring.isRemoved(entry.getKey())) {
        clearInFlight(entry.getValue());
        entry.getValue().hints.keySet().forEach(key -> log.appendHintDropped(entry.getKey(), key));
        entry.getValue().hints.clear();
      } else if (!liveness.isSuspect(entry.getKey())) {
        clearInFlight(entry.getValue());
        replay(entry.getKey());
      }
    }
  }

  private void clearInFlight(Target target) {
    for (Hint hint : target.hints.values()) {
      if (target.inFlight == 0) {
        return;
      }
      if (hint.sentId != 0) {
        sent.remove(hint.sentId);
        hint.sentId = 0;
        target.inFlight--;
      }
    }
    check(target.inFlight == 0, "%d hints in flight were never sent", target.inFlight);
  }

  /** Sends a batch to a target, unless one is in flight. */
  void replay(int place) {
    Target target = targets.get(place);
    if (target == null || target.inFlight > 0) {
      return;
    }
    target.droppedNanos = Long.MAX_VALUE; // left to repair, whose progress is unknown here
    if (context.settings.engine().isEnabled()) {
      dropExpired(target);
    }
    for (Hint hint : target.hints.values()) {
      if (target.inFlight == settings.batch()) {
        return;
      }
      check(hint.sentId == 0, "hint %d is sent again while in flight", hint.sentId);
      target.inFlight++;
      hint.sentId = context.nextId();
      hint.sentRow = hint.row;
      hint.sentNanos = context.localNanos();
      sent.put(hint.sentId, hint);
      KeyedRow keyed = new KeyedRow(hint.key, hint.row);
      StoreMessage.Cause cause = StoreMessage.Cause.HINT;
      context.send(place, new StoreMessage.Mutate(context.stamp(), hint.sentId, keyed, cause, -1));
    }
  }

  /**
   * A hint lives no longer than a tombstone, or it could restore a row that was deleted since.
   * Counters have no time, and cannot be deleted.
   */
  private void dropExpired(Target target) {
    Iterator<Hint> hints = target.hints.values().iterator();
    for (int live = 0; live < settings.batch() && hints.hasNext(); ) {
      Hint hint = hints.next();
      if (context.isPastGrace(hint.row) && !(hint.row instanceof CrdtRow row && row.isCounter())) {
        hints.remove();
        log.appendHintDropped(hint.target, hint.key);
        context.counters.increment(Counter.HINTS_DROPPED);
      } else {
        live++;
      }
    }
  }

  /** Handles an acknowledgment, and drops the hint unless it has changed since it was sent. */
  void onMutated(long id, boolean isStored) {
    Hint hint = sent.remove(id);
    if (hint == null) {
      return;
    }
    hint.sentId = 0;
    Target target = target(hint.target);
    target.inFlight--;
    check(
        target.inFlight >= 0 && target.inFlight <= sent.size(),
        "%d of %d hints in flight are for one node",
        target.inFlight,
        sent.size());
    if (isStored && isUnchangedSinceSent(hint)) {
      target.hints.remove(hint.key);
      log.appendHintDropped(hint.target, hint.key);
      context.counters.increment(Counter.HINTS_REPLAYED);
      context.record(
          new StoreEvent.HintReplayed(context.self, context.ring.at(hint.target), hint.key));
    } else if (isStored) {
      hint.sinceNanos = hint.sentNanos;
    }
    if (isStored && target.inFlight == 0) {
      replay(hint.target);
    }
  }

  private static boolean isUnchangedSinceSent(Hint hint) {
    return hint.sentRow != null && hint.sentRow.hash() == hint.row.hash();
  }

  /**
   * The monotonic time of the oldest write that a replica still misses; {@link Long#MAX_VALUE} if
   * there is none. Quarantined replicas serve no reads and do not count.
   */
  long oldestMissedNanos() {
    long oldest = Long.MAX_VALUE;
    for (Map.Entry<Integer, Target> entry : targets.entrySet()) {
      if (!context.quarantineState.isQuarantined(entry.getKey())) {
        oldest = Math.min(oldest, entry.getValue().droppedNanos);
        for (Hint hint : entry.getValue().hints.values()) {
          oldest = Math.min(oldest, hint.sinceNanos);
        }
      }
    }
    return oldest;
  }

  int size() {
    int size = 0;
    for (Target target : targets.values()) {
      size += target.hints.size();
    }
    return size;
  }

  private Target target(int place) {
    return targets.computeIfAbsent(place, unused -> new Target());
  }
}
