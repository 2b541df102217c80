package dev.skew.system.postgres.fault;

import dev.skew.world.fault.spi.FaultClass;
import java.util.List;

/** The causes that a trainee can claim for the database. */
final class PostgresClasses {

  static final FaultClass CONNECTIONS =
      new FaultClass(
              102,
              "connection-leak",
              "count the sessions of each role (pg_stat_activity)",
              List.of("PostgresConnectionsNearLimit", "PostgresConnectionsExhausted"))
          .describedAs("a client uses up the database's connections");

  static final FaultClass TRANSACTION =
      new FaultClass(
              104,
              "long-transaction",
              "find the oldest transaction (pg_stat_activity, pg_prepared_xacts)",
              List.of(
                  "PostgresIdleInTransaction",
                  "PostgresLockWaits",
                  "PostgresTransactionIdAge",
                  "PostgresDeadTuples"),
              "idle-in-transaction",
              "idle-transaction",
              "prepared-transaction",
              "wraparound")
          .describedAs("an open transaction blocks others");

  static final FaultClass LOCK_QUEUE =
      new FaultClass(
              107,
              "lock-queue",
              "find the session that others wait for (pg_blocking_pids)",
              List.of("PostgresLockWaits", "PostgresTableLocked"),
              "migration",
              "table-lock")
          .describedAs("a schema change blocks a table");

  static final FaultClass SLOW_QUERY =
      new FaultClass(
              108,
              "slow-query",
              "list the active statements by age (pg_stat_activity)",
              List.of("PostgresLongQuery", "PostgresTableScans"),
              "bad-plan",
              "missing-index")
          .describedAs("statements scan a table");

  static final FaultClass FAILING_STATEMENTS =
      new FaultClass(
              109,
              "failing-statements",
              "search PostgreSQL's log for errors",
              List.of("PostgresRollbacks", "PostgresDeadlocks"),
              "deadlock",
              "rollbacks")
          .describedAs("the database rejects statements");

  static final FaultClass SLOT =
      new FaultClass(
              146,
              "inactive-slot",
              "check what each slot retains (pg_replication_slots)",
              List.of("PostgresSlotInactive", "PostgresSlotRetainsWal"),
              "replication-slot",
              "abandoned-slot")
          .describedAs("a replication slot retains WAL");

  static final FaultClass ARCHIVE =
      new FaultClass(
              147,
              "archive-failure",
              "check the archiver (pg_stat_archiver)",
              List.of("PostgresArchiveFailing"),
              "wal-archiving")
          .describedAs("WAL cannot be archived");

  static final FaultClass FROZEN_PATRONI =
      new FaultClass(
              121,
              "frozen-patroni",
              "compare patronictl list with pg_is_in_recovery() on every host",
              List.of("PatroniDown", "PostgresTwoPrimaries"),
              "two-primaries")
          .describedAs("Patroni is stalled beside a running server");

  private PostgresClasses() {}
}
