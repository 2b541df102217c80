package dev.skew.world.quorum;

import dev.skew.kernel.text.Keyword;

/** How a keyspace orders the versions of a row and resolves conflicts. */
public enum Versioning implements Keyword {
  /**
   * Dotted version vectors: concurrent versions are kept as siblings until a client that has seen
   * them writes (Riak KV 2; Preguiça et al. 2010). Nothing is lost, but siblings must be merged.
   */
  VECTOR_CLOCK,
  /** The later wall-clock time of the coordinator wins (Cassandra): skew loses writes. */
  LAST_WRITE_WINS,
  /**
   * The later hybrid logical time wins, and the coordinator first queries the replicas' clocks.
   * Skew loses no writes if write quorums overlap.
   */
  HLC,
  /** Values that merge automatically: counters and add-wins sets (Shapiro et al. 2011). */
  CRDT,
  /** The later wall-clock time of one node, the timestamp authority, wins. */
  DB_TIMESTAMP;

  /** Whether a write's version is one timestamp, so that one of two versions is dropped. */
  public boolean isByTimestamp() {
    return this == LAST_WRITE_WINS || this == HLC || this == DB_TIMESTAMP;
  }
}
