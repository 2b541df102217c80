package dev.skew.world.quorum;

/** The counters of a store process since its start, which the exporter reads. */
@SuppressWarnings("EnumOrdinal") // the ordinal never leaves this object
public final class StoreCounters {

  private final long[] values = new long[Counter.values().length];

  public long get(Counter counter) {
    return values[counter.ordinal()];
  }

  void add(Counter counter, long amount) {
    values[counter.ordinal()] += amount;
  }

  void increment(Counter counter) {
    values[counter.ordinal()]++;
  }

  /** The available counters. */
  public enum Counter {
    /** Writes coordinated here, by outcome. */
    WRITES_OK,
    /** Rejected because too few replicas were up or none accepted it. */
    WRITES_FAILED,
    /** Too few acknowledgments arrived in time. */
    WRITES_TIMED_OUT,
    READS_OK,
    READS_FAILED,
    READS_TIMED_OUT,
    /** Failed or timed-out reads and writes that lacked a quorum. */
    UNAVAILABLE,
    HINTS_STORED,
    HINTS_REPLAYED,
    /** Hints that expired or whose target was down for longer than the hint window. */
    HINTS_DROPPED,
    READ_REPAIRS_BLOCKING,
    READ_REPAIRS_BACKGROUND,
    SPECULATIVE_RETRIES,
    TREES_COMPARED,
    TREES_DIFFERED,
    /** Rows that anti-entropy repaired here. */
    ROWS_MENDED,
    CONFLICTS_DETECTED,
    CONFLICTS_MERGED_BY_POLICY,
    CONFLICTS_MERGED_BY_WRITER,
    CONFLICTS_MERGED_BY_OPERATOR,
    /** Conflicts left to an operator because the keyspace's policy could not resolve them. */
    CONFLICTS_QUEUED,
    COMMIT_WAITS,
    /** Nanoseconds spent in commit-wait, by the node's own timer. */
    COMMIT_WAIT_NANOS,
    TOMBSTONES_PURGED,
    BEACONS_HEARD,
    /** Received beacons whose hash of the shared rows differed from the local one. */
    STATE_HASHES_DIFFERED,
    /** Rows that anti-entropy delivered although they were already up to date. */
    ROWS_NEEDLESS,
    /** Messages with rows in an encoding that this version cannot read. */
    DECODE_FAILURES,
    /** Failed writes for which too few replicas were up. */
    WRITES_UNAVAILABLE,
    /** Writes counted as timed out that replicas could not store. */
    WRITES_REJECTED,
    /** Failed reads for which too few replicas were up. */
    READS_UNAVAILABLE,
    /** Local reads that waited for a thread beyond the read timeout. */
    READS_DROPPED,
    /** Local writes that waited for memtable space beyond the write timeout. */
    WRITES_DROPPED,
    /** Requests that a peer did not answer in time. */
    PEER_TIMEOUTS,
    KEY_CACHE_REQUESTS,
    KEY_CACHE_HITS,
    FLUSHES_FAILED,
    COMPACTIONS,
    COMPACTIONS_ABORTED,
    COMPACTED_BYTES,
    /** Writes acknowledged here with a timestamp before one that their session had seen. */
    CAUSALITY_VIOLATIONS,
    /** Milliseconds by which those timestamps were too early, in total. */
    CAUSALITY_VIOLATION_MILLIS,
    /** Detected conflicts on a key that had no siblings before. */
    CONFLICTS_OPENED,
    /** Conflicts that were already open when this process became responsible for their keys. */
    CONFLICTS_TAKEN_OVER,
    /** Conflicts that were still open when another node became responsible for their keys. */
    CONFLICTS_HANDED_OVER
  }
}
