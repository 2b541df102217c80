package dev.skew.world.replica;

/** The counters of a server process, which start from zero at each start. */
public enum ServerCounter {
  /** Statements received from clients, whatever their result. */
  SELECTS,
  INSERTS,
  UPDATES,
  DELETES,

  /** Lookups by primary key for clients, and those of them that found a row. */
  LOOKUPS,
  ROWS_READ,

  /** Client statements that completed without changing a row. */
  READ_ONLY_COMMITS,
  ROLLBACKS,

  /** Rows that clients changed. */
  ROWS_INSERTED,
  ROWS_UPDATED,
  ROWS_DELETED,

  /** Rows that the applier changed. */
  APPLIED_INSERTS,
  APPLIED_UPDATES,
  APPLIED_DELETES,

  /** Bytes of redo log, in whole blocks. */
  REDO_BYTES,
  BYTES_RECEIVED,
  BYTES_SENT,
  SLOW_QUERIES,

  /** Connection attempts, and those refused for the limit or for a locked account. */
  CONNECTS,
  CONNECTS_OVER_LIMIT,
  CONNECTS_LOCKED,

  /** Connections that ended without being closed properly. */
  ABORTED_CLIENTS,
  THREADS_CREATED,
  MAX_USED_CONNECTIONS,

  /** The most statements that ran at once. Each needs an open instance of the table. */
  MAX_RUNNING_STATEMENTS,

  LOCK_WAITS,
  LOCK_WAIT_MILLIS,
  MAX_LOCK_WAIT_MILLIS,

  /** Connection attempts whose client left before the handshake. */
  CONNECTS_ABORTED,

  /** Commits with and without an acknowledgment, and fallbacks to asynchronous replication. */
  SEMI_SYNC_YES_TX,
  SEMI_SYNC_NO_TX,
  SEMI_SYNC_NO_TIMES,

  /** Acknowledgments that were requested. */
  SEMI_SYNC_NET_WAITS,
  SEMI_SYNC_TX_WAITS,
  SEMI_SYNC_TX_WAIT_MICROS
}
