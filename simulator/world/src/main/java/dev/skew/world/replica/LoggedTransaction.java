package dev.skew.world.replica;

/**
 * A transaction in a binary log.
 *
 * @param wallNanos the original commit time, by the clock of the server that first committed it;
 *     replication preserves it
 * @param bytes its size in a log and on the wire
 */
public record LoggedTransaction(Gtid gtid, RowChange change, long wallNanos, int bytes) {}
