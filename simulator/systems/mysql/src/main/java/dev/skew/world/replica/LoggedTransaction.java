package dev.skew.world.replica;

/**
 * A transaction in a binary log.
 *
 * @param wallNanos the original commit time, by the clock of the server that first committed it;
 *     replication preserves it
 * @param bytes its size in a log and on the wire
 * @param count the real transactions that it stands for in counters
 */
public record LoggedTransaction(Gtid gtid, RowChange change, long wallNanos, int bytes, int count) {

  /** A transaction that stands only for itself. */
  public LoggedTransaction(Gtid gtid, RowChange change, long wallNanos, int bytes) {
    this(gtid, change, wallNanos, bytes, 1);
  }
}
