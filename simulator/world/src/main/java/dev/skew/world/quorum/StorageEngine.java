package dev.skew.world.quorum;

import dev.skew.kernel.SimTime;
import dev.skew.world.quorum.StoreCounters.Counter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Models the time and space costs of a log-structured storage engine: writes fill a memtable, a
 * flush turns it into one SSTable per keyspace, and a read visits each SSTable that has the key.
 */
final class StorageEngine {

  /** The largest disk request, so that commit log syncs can interleave. */
  static final int CHUNK_BYTES = 1 << 20;

  /** Cassandra's {@code concurrent_writes}: further writes wait before they are timed. */
  private static final int WRITE_THREADS = 32;

  private static final long FLUSH_RETRY_NANOS = 10 * SimTime.SECOND;

  private final StoreContext context;
  private final EngineSettings settings;
  private final CommitLog log;
  private final CommitLog.AckSink acks;
  private final Compactor compactor;
  private final long[] memtableBytes;
  private final List<BlockedWrite> blocked = new ArrayList<>();
  private final ArrayDeque<HeldAck> held = new ArrayDeque<>();
  private DataDirectory data;
  private long activeBytes;
  private long flushingBytes;
  private long unwrittenBytes;
  private boolean isFlushRequested;
  private long diskDelayNanos;

  private record BlockedWrite(int keyspace, long sinceNanos) {}

  private record HeldAck(CommitLog.Ack ack, long sinceNanos) {}

  /**
   * @param previous the engine before a restart
   * @param acks receives the acknowledgments that {@link #deferIfBlocked} deferred
   */
  StorageEngine(
      StoreContext context,
      CommitLog log,
      @Nullable StorageEngine previous,
      CommitLog.AckSink acks) {
    this.context = context;
    this.settings = context.settings.engine();
    this.log = log;
    this.acks = acks;
    this.data = previous == null ? new DataDirectory(context.settings) : previous.data;
    this.compactor = new Compactor(context, data);
    this.memtableBytes = new long[context.settings.keyspaces().size()];
    data.replay(log.savedRows());
  }

  /** Flushes what was replayed from the commit log. */
  void start() {
    if (settings.isEnabled()) {
      onFlushPeriod();
      compactor.schedule();
    }
  }

  Compactor compactor() {
    return compactor;
  }

  void write(KeyedRow keyed) {
    if (!settings.isEnabled()) {
      return;
    }
    Partition partition = data.write(keyed);
    if (isBlocked() && blocked.size() < WRITE_THREADS) {
      blocked.add(new BlockedWrite(partition.keyspace, context.nowNanos()));
    } else {
      recordWrite(partition.keyspace, 0);
    }
    memtableBytes[partition.keyspace] += partition.bytes;
    activeBytes += partition.bytes;
    if (activeBytes >= settings.memtableBytes()) {
      flush();
    }
  }

  private void recordWrite(int keyspace, long waitedNanos) {
    long nanos = settings.memtableAccessNanos() + waitedNanos;
    context.activity.table(keyspace).onWrite(context.nowNanos(), nanos);
  }

  /** Whether the memtable has filled up before the previous one is on disk. */
  private boolean isBlocked() {
    return activeBytes >= settings.memtableBytes() && data.isFlushing();
  }

  /** Defers an acknowledgment while writes are blocked, for up to the write timeout. */
  boolean deferIfBlocked(CommitLog.Ack ack) {
    if (!isBlocked()) {
      return false;
    }
    long oldest = context.nowNanos() - context.settings.requests().writeTimeoutNanos();
    while (!held.isEmpty() && held.peek().sinceNanos < oldest) {
      held.remove();
      context.counters.increment(Counter.WRITES_DROPPED);
    }
    held.add(new HeldAck(ack, context.nowNanos()));
    return true;
  }

  void setDiskDelay(long nanos) {
    diskDelayNanos = nanos;
  }

  /** Accounts for a read, and returns how long it takes. A key cache miss adds an index lookup. */
  long read(String key) {
    if (!settings.isEnabled()) {
      return 0;
    }
    Partition partition = data.partition(key);
    long nanos = settings.memtableAccessNanos();
    if (partition == null) {
      context
          .activity
          .table(context.settings.keyspaceOf(key))
          .onRead(context.nowNanos(), nanos, 0, 0);
      return nanos;
    }
    int sstables = partition.sstables;
    context.counters.add(Counter.KEY_CACHE_REQUESTS, sstables);
    context.counters.add(Counter.KEY_CACHE_HITS, partition.cachedPositions);
    long lookupNanos = settings.sstableReadNanos() + diskDelayNanos;
    nanos += (2L * sstables - partition.cachedPositions) * lookupNanos;
    partition.cachedPositions = sstables;
    int tombstones =
        partition.tombstones + (partition.isInMemtable && partition.isTombstone ? 1 : 0);
    context
        .activity
        .table(partition.keyspace)
        .onRead(context.nowNanos(), nanos, sstables, tombstones);
    return nanos;
  }

  /** A tombstone has passed its grace period. It stays on disk until a compaction purges it. */
  void expire(KeyedRow tombstone) {
    if (!settings.isEnabled()) {
      return;
    }
    context.record(new StorageEvent.TombstoneExpired(context.self, tombstone));
    Partition partition = data.partition(tombstone.key());
    if (partition != null) {
      data.setExpired(partition, tombstone.row());
    }
  }

  @Nullable Row expiredTombstone(String key) {
    Partition partition = data.partition(key);
    return partition == null ? null : partition.expired;
  }

  void onFlushPeriod() {
    if (settings.flushPeriodNanos() > 0) {
      context.setTimer(Timers.FLUSH_PERIOD, settings.flushPeriodNanos());
    }
    flush();
  }

  /** Flushes the memtable now, or after the running flush. */
  void flush() {
    isFlushRequested = data.isFlushing();
    if (isFlushRequested || data.isMemtableEmpty()) {
      return;
    }
    unwrittenBytes = data.beginFlush().stream().mapToLong(SSTable::diskBytes).sum();
    flushingBytes = activeBytes;
    activeBytes = 0;
    Arrays.fill(memtableBytes, 0);
    log.sync(); // a row that is in an SSTable must survive a power failure
    context.emit(new StoreEffect.SwitchLog());
    writeChunk();
  }

  void writeChunk() {
    context.emit(
        new StoreEffect.Transfer(Timers.FLUSH, 0, (int) Math.min(CHUNK_BYTES, unwrittenBytes)));
  }

  void onTransferred(StoreInput.Transferred transfer) {
    if (transfer.token() == Timers.COMPACTION) {
      compactor.onTransferred(transfer.isWritten());
    } else if (!transfer.isWritten()) {
      context.counters.increment(Counter.FLUSHES_FAILED);
      context.record(new StorageEvent.OutOfSpace(context.self, "flush"));
      context.setTimer(Timers.FLUSH, FLUSH_RETRY_NANOS);
    } else if (unwrittenBytes > CHUNK_BYTES) {
      unwrittenBytes -= CHUNK_BYTES;
      writeChunk();
    } else {
      finishFlush();
    }
  }

  private void finishFlush() {
    List<SSTable> written = data.finishFlush();
    for (int i = 0; i < written.size(); i++) {
      long bytes = written.get(i).diskBytes();
      if (bytes > 0) {
        context.activity.table(i).onFlush(bytes);
        context.record(new StorageEvent.Flushed(context.self, context.keyspace(i).name(), bytes));
      }
    }
    flushingBytes = 0;
    context.emit(new StoreEffect.DiscardLog());
    blocked.forEach(write -> recordWrite(write.keyspace, context.nowNanos() - write.sinceNanos));
    blocked.clear();
    if (isFlushRequested) {
      flush();
    }
    while (!held.isEmpty()) {
      acks.acknowledge(held.remove().ack, /* isStored= */ true);
    }
    compactor.schedule();
  }

  /** Deletes all SSTables of a stopped node. */
  void wipe() {
    data = new DataDirectory(context.settings);
  }

  /** One status per keyspace; none if the engine is disabled. */
  List<StorageStatus.Table> tables() {
    List<StorageStatus.Table> tables = new ArrayList<>();
    for (int i = 0; settings.isEnabled() && i < memtableBytes.length; i++) {
      TableFiles files = data.table(i);
      tables.add(
          new StorageStatus.Table(
              context.keyspace(i).name(),
              files.count,
              files.diskBytes,
              files.diskBytes + compactor.temporaryBytes(i),
              memtableBytes[i],
              files.maxPartitionBytes,
              files.expiredTombstones,
              compactor.pendingTasks(i)));
    }
    return tables;
  }

  /** Memtables, and an entry per key in the Bloom filters, index summaries and key cache. */
  long heapBytes() {
    return activeBytes + flushingBytes + data.partitionCount() * 64L;
  }

  boolean isFlushing() {
    return data.isFlushing();
  }

  /** Writes that wait for memtable space. */
  int blockedWrites() {
    return held.size();
  }

  /** Estimated heap of the layout and of blocked writes. */
  long estimatedBytes() {
    return data.estimatedBytes() + held.size() * 64L;
  }
}
