package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.kernel.SimTime;
import dev.skew.world.meter.DecayingHistogram;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The distributions and labeled counts of a store process; see {@link StoreCounters} for the rest.
 * Latencies are in microseconds, and decay by virtual time.
 */
public final class StoreActivity {

  private final DecayingHistogram clientReads = new DecayingHistogram();
  private final DecayingHistogram clientWrites = new DecayingHistogram();
  private final List<Table> tables = new ArrayList<>();
  private final Map<NodeId, Long> timeouts = new HashMap<>(); // never iterated

  StoreActivity(int keyspaces) {
    for (int i = 0; i < keyspaces; i++) {
      tables.add(new Table());
    }
  }

  /** The latency of the reads that clients sent to this node, including failed ones. */
  public DecayingHistogram clientReads() {
    return clientReads;
  }

  /** The latency of the writes that clients sent to this node. */
  public DecayingHistogram clientWrites() {
    return clientWrites;
  }

  /** A table, by the position of the keyspace in the settings. */
  public Table table(int keyspace) {
    return tables.get(keyspace);
  }

  /** Requests that a peer did not answer in time. */
  public long timeouts(NodeId peer) {
    return timeouts.getOrDefault(peer, 0L);
  }

  void onResponse(long nowNanos, boolean isWrite, long nanos, int count) {
    (isWrite ? clientWrites : clientReads).record(nowNanos, nanos / SimTime.MICROSECOND, count);
  }

  void onTimeout(NodeId peer) {
    timeouts.merge(peer, 1L, Long::sum);
  }

  long estimatedBytes() {
    long bytes = clientReads.estimatedBytes() + clientWrites.estimatedBytes();
    for (Table table : tables) {
      bytes += table.reads.estimatedBytes() + table.writes.estimatedBytes();
      bytes += table.sstablesPerRead.estimatedBytes() + table.tombstonesPerRead.estimatedBytes();
    }
    return bytes + timeouts.size() * 64L;
  }

  /** The local work on one keyspace. */
  public static final class Table {

    private final DecayingHistogram reads = new DecayingHistogram();
    private final DecayingHistogram writes = new DecayingHistogram();
    private final DecayingHistogram sstablesPerRead = new DecayingHistogram();
    private final DecayingHistogram tombstonesPerRead = new DecayingHistogram();
    private long flushes;
    private long flushedBytes;
    private long repairsStarted;
    private long repairsEnded;
    private @Nullable RepairEvent lastRepair;
    private Reason streamError = Reason.NONE;

    private Table() {}

    public DecayingHistogram reads() {
      return reads;
    }

    /** Memtable inserts, which do not include the commit log. */
    public DecayingHistogram writes() {
      return writes;
    }

    public DecayingHistogram sstablesPerRead() {
      return sstablesPerRead;
    }

    public DecayingHistogram tombstonesPerRead() {
      return tombstonesPerRead;
    }

    public long flushes() {
      return flushes;
    }

    public long flushedBytes() {
      return flushedBytes;
    }

    public long repairsStarted() {
      return repairsStarted;
    }

    /** Repairs that succeeded or failed. */
    public long repairsEnded() {
      return repairsEnded;
    }

    void onRead(long nowNanos, long nanos, int sstables, int tombstones) {
      reads.record(nowNanos, nanos / SimTime.MICROSECOND);
      sstablesPerRead.record(nowNanos, sstables);
      tombstonesPerRead.record(nowNanos, tombstones);
    }

    void onWrite(long nowNanos, long nanos) {
      writes.record(nowNanos, nanos / SimTime.MICROSECOND);
    }

    void onFlush(long bytes) {
      flushes++;
      flushedBytes += bytes;
    }

    void onRepairStarted() {
      repairsStarted++;
    }

    /** The outcome of the latest repair that has ended. */
    public Optional<RepairEvent> lastRepair() {
      return Optional.ofNullable(lastRepair);
    }

    /** Why the latest stream has failed; empty if it has not. */
    Reason streamError() {
      return streamError;
    }

    void onRepairEnded(RepairEvent result) {
      if (result instanceof RepairEvent.Streamed streamed) {
        streamError = streamed.error();
      } else {
        lastRepair = result;
        repairsEnded++;
      }
    }
  }
}
