package dev.skew.system.postgres.metrics;

import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Statistics.Stat;
import dev.skew.system.postgres.engine.Wal;

/** A server at the time of a scrape. */
record ServerState(Postgres server, long wallNanos) {

  double stat(Stat stat) {
    return (double) server.statistics().get(stat);
  }

  /** The seconds since a date on the server's clock, which can be negative after a clock step. */
  double secondsSince(long dateNanos) {
    return (wallNanos - dateNanos) / 1e9;
  }

  /** {@code pg_current_wal_lsn}, or on a standby {@code pg_last_wal_receive_lsn}. */
  double lsn() {
    Wal wal = server.data().wal();
    return (double) (server.isInRecovery() ? wal.flushLsn() : wal.endLsn());
  }

  /** A date as an exporter converts it, in whole seconds. */
  static double seconds(long dateNanos) {
    return Math.floor(dateNanos / 1e9);
  }
}
