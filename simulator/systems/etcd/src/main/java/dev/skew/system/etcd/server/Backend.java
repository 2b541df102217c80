package dev.skew.system.etcd.server;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.WalDisk;
import dev.skew.world.raft.Snapshot;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates the database file's quota, commits, defragmentation and snapshots ({@code mvcc/backend}
 * and {@code etcdserver/quota.go}).
 */
public final class Backend {

  /** The size of a key where the file is not modeled. */
  private static final long RAFT_ONLY_KEY_BYTES = 256;

  /** The overhead that the quota check adds to a put ({@code kvOverhead}). */
  private static final long PUT_OVERHEAD_BYTES = 256;

  private static final long COMMIT_INTERVAL_NANOS = 100 * SimTime.MILLISECOND;

  /** A shorter commit is only measured, which saves two events every commit interval. */
  private static final long BLOCKING_COMMIT_NANOS = 50 * SimTime.MILLISECOND;

  private static final long SLOW_FSYNC_NANOS = SimTime.SECOND;
  private static final long ALARM_RETRY_NANOS = SimTime.SECOND;
  private static final long CHUNK_BYTES = 4 << 20;

  /**
   * The cost of rebuilding the tree; including disk I/O, a defrag takes about 10 seconds per GB in
   * use.
   */
  private static final long DEFRAG_NANOS_PER_BYTE = 6;

  private final EtcdServer server;
  private final NodeContext context;
  private final EtcdSettings settings;
  private final WalDisk<?> disk;
  private final DatabaseFile file;
  private final BackendCounters counters = new BackendCounters();
  private final List<Runnable> defragCallers = new ArrayList<>();
  private long lastSyncNanos;
  private long syncNanos;
  private long dirtyBytes;
  private long nextCommitNanos;
  private long nextAlarmNanos;
  private boolean isCommitting;
  private boolean isAlarmDue;

  Backend(
      EtcdServer server,
      NodeContext context,
      EtcdSettings settings,
      WalDisk<?> disk,
      DatabaseFile file) {
    this.server = server;
    this.context = context;
    this.settings = settings;
    this.disk = disk;
    this.file = file;
  }

  BackendCounters counters() {
    return counters;
  }

  /** The size of the file, which is what the quota limits. */
  public long sizeBytes() {
    return settings.raftOnly() ? inUseBytes() : Math.max(file.bytes(), inUseBytes());
  }

  public long inUseBytes() {
    return settings.raftOnly()
        ? RAFT_ONLY_KEY_BYTES * server.store().keys().size()
        : server.store().inUseBytes();
  }

  /** Whether a defrag blocks all reads and applies. */
  public boolean isDefragmenting() {
    return !defragCallers.isEmpty();
  }

  /** Whether committed entries have to wait. */
  boolean isLocked() {
    return isCommitting || isDefragmenting();
  }

  /** Whether a put fits the quota. If not, the member raises the alarm. */
  boolean admits(int valueBytes) {
    if (fits(valueBytes)) {
      return true;
    }
    raiseAlarm();
    return false;
  }

  private boolean fits(int valueBytes) {
    return file.bytes() + PUT_OVERHEAD_BYTES + valueBytes < settings.options().quotaBytes();
  }

  private void raiseAlarm() {
    if (context.nowNanos() < nextAlarmNanos) {
      return;
    }
    nextAlarmNanos = context.nowNanos() + ALARM_RETRY_NANOS;
    String self = server.memberId(context.self());
    if (!server.store().alarms().contains(self)) {
      server.log(ServerEvent.Kind.QUOTA_EXCEEDED, settings.options().quotaBytes());
      server.propose(id -> new EtcdCommand.RaiseAlarm(id, context.self(), self));
    }
  }

  /**
   * Accounts for an applied command.
   *
   * @param versionsBefore the number of versions in the store before it
   */
  void onApplied(long index, EtcdCommand command, KvStore.Applied result, long versionsBefore) {
    if (file.contains(index)) {
      return;
    }
    if (command instanceof EtcdCommand.Kv kv) {
      // Each member checks its own file, even for puts that another member accepted.
      isAlarmDue |=
          result.outcome() == Outcome.OK
              && !(kv.operation() instanceof Operation.Delete)
              && !fits(kv.valueBytes());
    } else if (command instanceof EtcdCommand.Compact compact && result.outcome() == Outcome.OK) {
      counters.compactedKeys += versionsBefore - server.store().versions();
      server.log(ServerEvent.Kind.COMPACTED, compact.revision());
    } else if (command instanceof EtcdCommand.RaiseAlarm) {
      result.values().forEach(member -> server.log(ServerEvent.Kind.ALARM_RAISED, member, 0));
    } else if (command instanceof EtcdCommand.Disarm) {
      nextAlarmNanos = 0;
      result.values().forEach(member -> server.log(ServerEvent.Kind.ALARM_DISARMED, member, 0));
    }
    file.onApplied(index, server.store().inUseBytes());
    dirtyBytes += command.sizeBytes();
    counters.onApplied(command, result);
  }

  void onSnapshotReceived(Snapshot snapshot) {
    file.replaceWith(snapshot);
  }

  void onSnapshotSaved() {
    counters.snapshotSaves.observeNanos(syncNanos);
  }

  /** The shorter of the last two WAL syncs is the disk's latency, so a single stall is ignored. */
  void onWalSynced(long tookNanos) {
    syncNanos = lastSyncNanos == 0 ? tookNanos : Math.min(lastSyncNanos, tookNanos);
    lastSyncNanos = tookNanos;
    if (tookNanos > SLOW_FSYNC_NANOS) {
      server.log(ServerEvent.Kind.SLOW_FSYNC, tookNanos);
    }
  }

  void onTick() {
    if (dirtyBytes > 0 && !isLocked() && context.nowNanos() >= nextCommitNanos) {
      commit();
    }
    if (isAlarmDue) {
      isAlarmDue = false;
      raiseAlarm();
    }
  }

  /** bbolt syncs twice: the data pages, then the meta page. */
  private void commit() {
    long tookNanos = 2 * syncNanos + dirtyBytes * WalDisk.NANOS_PER_BYTE;
    dirtyBytes = 0;
    nextCommitNanos =
        context.nowNanos() + tookNanos + COMMIT_INTERVAL_NANOS - settings.tickNanos() / 2;
    if (tookNanos < BLOCKING_COMMIT_NANOS) {
      counters.commits.observeNanos(tookNanos);
      return;
    }
    isCommitting = true;
    server.after(
        tookNanos,
        () -> {
          counters.commits.observeNanos(tookNanos);
          isCommitting = false;
          server.onBackendUnlocked();
        });
  }

  /** Copies the pages in use to a new file; false if the disk has no room for it. */
  boolean defragment(Runnable done) {
    if (!disk.hasRoomFor((int) Math.min(Integer.MAX_VALUE, inUseBytes()))) {
      return false;
    }
    defragCallers.add(done);
    if (defragCallers.size() == 1) {
      long startNanos = context.nowNanos();
      server.log(ServerEvent.Kind.DEFRAG_STARTED, sizeBytes());
      scan(inUseBytes(), /* rewrites= */ true, () -> onDefragmented(startNanos));
    }
    return true;
  }

  private void onDefragmented(long startNanos) {
    check(isDefragmenting(), "the defrag that began at %d ns ended twice", startNanos);
    file.shrinkTo(inUseBytes());
    counters.defrags.observeNanos(context.nowNanos() - startNanos);
    server.log(ServerEvent.Kind.DEFRAG_FINISHED, sizeBytes());
    defragCallers.forEach(Runnable::run);
    defragCallers.clear();
    server.onBackendUnlocked();
  }

  /** Reads the whole file for a client, without blocking anything. */
  void sendSnapshot(Runnable done) {
    long startNanos = context.nowNanos();
    long bytes = sizeBytes();
    scan(
        bytes,
        /* rewrites= */ false,
        () -> {
          counters.snapshotReads.observeNanos(context.nowNanos() - startNanos);
          server.calls().countSent(bytes);
          server.log(ServerEvent.Kind.SNAPSHOT_SENT, bytes);
          done.run();
        });
  }

  /** Works in chunks, so that WAL syncs can interleave. */
  private void scan(long bytes, boolean rewrites, Runnable done) {
    long chunk = Math.min(bytes, CHUNK_BYTES);
    Runnable rest = chunk == bytes ? done : () -> scan(bytes - chunk, rewrites, done);
    Runnable onRead = rewrites ? () -> server.after(chunk * DEFRAG_NANOS_PER_BYTE, rest) : rest;
    disk.transfer(chunk, rewrites ? chunk : 0, context.disk(), onRead);
  }
}
