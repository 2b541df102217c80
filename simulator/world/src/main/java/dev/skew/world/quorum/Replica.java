package dev.skew.world.quorum;

import dev.skew.kernel.SimTime;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreEvent.ConflictMerged.By;
import dev.skew.world.quorum.StoreMessage.Cause;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores and logs a node's rows, and detects conflicts. */
final class Replica {

  private final StoreContext context;
  private final CommitLog log;
  private final HintTable hints;
  private final FailureDetector liveness;
  private final StorageEngine engine;
  private final RowTable table;
  private final ConflictTransfers transfers;
  private By mergeSource = By.WRITER;

  Replica(
      StoreContext context,
      CommitLog log,
      HintTable hints,
      FailureDetector liveness,
      StorageEngine engine) {
    this.context = context;
    this.log = log;
    this.hints = hints;
    this.liveness = liveness;
    this.engine = engine;
    this.table = new RowTable(context);
    this.transfers = new ConflictTransfers(context, liveness, table, this::ownsConflicts);
    log.savedRows()
        .forEach((key, row) -> context.advanceClockTo(table.put(key, row).keyspace, row));
  }

  void start() {
    long grace = context.settings.repair().tombstoneGraceNanos();
    long interval =
        context.settings.engine().isEnabled()
            ? Math.max(SimTime.SECOND, grace / 20)
            : SimTime.MINUTE;
    context.setTimer(Timers.TOMBSTONES, Math.min(SimTime.MINUTE, interval));
  }

  void onTimer() {
    start();
    long grace = context.settings.repair().tombstoneGraceNanos();
    for (KeyedRow tombstone : table.purgeTombstones(context.wallNanos(), grace)) {
      log.appendRowDropped(tombstone.key());
      engine.expire(tombstone);
      context.counters.increment(Counter.TOMBSTONES_PURGED);
    }
  }

  StorageEngine engine() {
    return engine;
  }

  RowTable table() {
    return table;
  }

  ConflictTransfers transfers() {
    return transfers;
  }

  /** Reads a key locally, including hints if the keyspace has a sloppy quorum. */
  @Nullable Row read(String key) {
    Row own = table.get(key);
    if (!context.keyspace(context.settings.keyspaceOf(key)).isSloppy()) {
      return own;
    }
    Row hinted = hints.find(key);
    if (own == null || hinted == null) {
      return own == null ? hinted : own;
    }
    return own.merge(hinted);
  }

  void onMutate(int from, StoreMessage.Mutate message) {
    KeyedRow keyed = message.keyed();
    boolean isOwn = message.standsInFor() < 0;
    var ack = new CommitLog.Ack(from, message.id(), message.cause());
    if (isOwn) {
      apply(keyed, message.cause());
      log.acknowledgeWhenDurable(ack);
    } else if (hints.store(message.standsInFor(), keyed, /* isAwaited= */ true)) {
      log.acknowledgeWhenDurable(ack);
    } else {
      context.send(
          from, new StoreMessage.Mutated(context.stamp(), message.id(), message.cause(), false));
    }
  }

  /**
   * Merges a row into local storage.
   *
   * @return whether the stored row changed
   */
  boolean apply(KeyedRow keyed, Cause cause) {
    transfers.update();
    boolean isHearsay = cause == Cause.ANTI_ENTROPY && context.settings.detectsByzantine();
    Row incoming = isHearsay ? keyed.row().vouched(write -> true) : keyed.row();
    Row current = table.get(keyed.key());
    if (current == null) {
      return applyToAbsent(keyed.key(), incoming);
    }
    Row merged =
        context.settings.detectsByzantine() && current.contradicts(incoming)
            ? reconcile(current, incoming, cause)
            : current.merge(incoming);
    checkConflict(keyed.key(), current, incoming, merged, cause);
    if (context.settings.byzantine().masking() > 0 && !isHearsay) {
      merged = Masking.confirmed(merged, incoming);
    }
    if (merged == current) {
      if (log.isUnsaved(keyed.key())) {
        log.appendRow(new KeyedRow(keyed.key(), current));
      }
      return false;
    }
    context.byzantine.onReplaced(keyed.key(), current);
    store(new KeyedRow(keyed.key(), merged));
    return true;
  }

  /**
   * Resolves two values for one write: a first-hand value is kept, and hearsay is replaced unless
   * the new value comes from anti-entropy.
   */
  private static Row reconcile(Row current, Row incoming, Cause cause) {
    Row basis = cause == Cause.ANTI_ENTROPY ? current : current.amendedBy(incoming, true);
    return basis.merge(incoming.amendedBy(basis, /* isHearsayOnly= */ false));
  }

  /**
   * An expired tombstone shadows older versions until compaction purges it. It is not accepted from
   * a peer, which would bring it back forever.
   */
  private boolean applyToAbsent(String key, Row incoming) {
    Row expired = engine.expiredTombstone(key);
    Row row = expired == null ? incoming : incoming.merge(expired);
    if (row.isTombstone() && context.isPastGrace(row)) {
      return false;
    }
    store(new KeyedRow(key, row));
    checkSiblings(key, 1, row);
    return true;
  }

  private void store(KeyedRow keyed) {
    context.advanceClockTo(table.put(keyed.key(), keyed.row()).keyspace, keyed.row());
    log.appendRow(keyed);
    engine.write(keyed);
  }

  private void checkConflict(String key, Row current, Row incoming, Row merged, Cause cause) {
    if (merged instanceof SiblingRow) {
      checkSiblings(key, current.versionCount(), merged);
      return;
    }
    boolean isConflict =
        merged instanceof StampedRow stamped
            ? merged == current && isLost(key, stamped, incoming, cause)
            : merged != current && merged != incoming; // each row had updates that the other lacked
    if (isConflict && ownsConflicts(key)) {
      recordConflict(key, current, incoming);
      context.counters.increment(Counter.CONFLICTS_OPENED);
      context.counters.increment(Counter.CONFLICTS_MERGED_BY_POLICY);
      context.record(new StoreEvent.ConflictMerged(context.self, key, By.POLICY));
    }
  }

  /**
   * Whether last write wins has dropped a new write, which is or will be acknowledged, for a later
   * timestamp. Under hybrid time or commit-wait, such a write was concurrent or superseded, so
   * either order is valid. Only a version from this node's future shows that a clock violated the
   * commit-wait bound.
   */
  private boolean isLost(String key, StampedRow current, Row incoming, Cause cause) {
    boolean isWrite = cause == Cause.WRITE || cause == Cause.HINT;
    if (!isWrite
        || incoming.hash() == current.hash()
        || context.keyspace(context.settings.keyspaceOf(key)).usesHybridTime()) {
      return false;
    }
    return !(incoming instanceof StampedRow lost && lost.isCommitWaited())
        || current.stamp().wallNanos() > context.trueTime.now(context.nowNanos()).latestNanos();
  }

  private void checkSiblings(String key, int before, Row after) {
    int versions = after.versionCount();
    if (versions > Math.max(1, before) && ownsConflicts(key)) {
      recordConflict(key, after, after);
      context.counters.add(Counter.CONFLICTS_OPENED, before > 1 ? 0 : 1);
      transfers.onOpened(key);
    } else if (before > 1 && versions < 2 && ownsConflicts(key)) {
      context.counters.increment(counterOf(mergeSource));
      transfers.onResolved(key);
      context.record(new StoreEvent.ConflictMerged(context.self, key, mergeSource));
    }
  }

  /** Sets the source to which subsequent merges are attributed. */
  void setMergeSource(By by) {
    mergeSource = by;
  }

  private static Counter counterOf(By by) {
    return switch (by) {
      case POLICY -> Counter.CONFLICTS_MERGED_BY_POLICY;
      case WRITER -> Counter.CONFLICTS_MERGED_BY_WRITER;
      case OPERATOR -> Counter.CONFLICTS_MERGED_BY_OPERATOR;
    };
  }

  private void recordConflict(String key, Row one, Row other) {
    List<Integer> writers = new ArrayList<>(one.writers());
    List<Long> hashes = new ArrayList<>();
    one.values().forEach(value -> hashes.add(Hashing.of(value)));
    if (other != one) {
      other.writers().stream().filter(writer -> !writers.contains(writer)).forEach(writers::add);
      other.values().forEach(value -> hashes.add(Hashing.of(value)));
    }
    Versioning versioning = context.keyspace(context.settings.keyspaceOf(key)).versioning();
    context.counters.increment(Counter.CONFLICTS_DETECTED);
    context.record(new StoreEvent.ConflictDetected(context.self, key, versioning, writers, hashes));
  }

  /** Whether this is the key's first replica that is not suspect. */
  private boolean ownsConflicts(String key) {
    int[] preference = context.ring.preference(context.ring.rangeOf(key));
    int copies = Placement.copies(context, context.settings.keyspaceOf(key));
    for (int i = 0; i < copies; i++) {
      if (!liveness.isSuspect(preference[i])) {
        return preference[i] == context.place;
      }
    }
    return false;
  }

  /** The rows with siblings that this node owns. */
  List<RowTable.Entry> ownedConflicts() {
    List<RowTable.Entry> open = new ArrayList<>();
    for (RowTable.Entry entry : table.conflicted()) {
      if (ownsConflicts(entry.key)) {
        open.add(entry);
      }
    }
    return open;
  }

  /** The conflicts that this node owns. */
  List<OpenConflict> openConflicts() {
    return ownedConflicts().stream().map(this::openConflict).toList();
  }

  private OpenConflict openConflict(RowTable.Entry entry) {
    Row row = entry.row;
    KeyspaceSettings.Merging merging = context.keyspace(entry.keyspace).merging();
    boolean isManual =
        !(row instanceof SiblingRow siblings)
            || !merging.policy().canMerge(siblings.versions(), merging.limit());
    List<Long> hashes = row.values().stream().map(Hashing::of).toList();
    return new OpenConflict(
        entry.key, row.values(), row.writers(), hashes, row.changedAtNanos(), isManual);
  }
}
