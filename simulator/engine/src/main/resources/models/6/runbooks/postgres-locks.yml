runbook: postgres-locks
symptom: PostgreSQL statements wait for locks or run for long
alerts: [PostgresLockWaits, PostgresTableLocked, PostgresIdleInTransaction, PostgresLongQuery, PgbouncerClientsWaiting]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find the head of the queue
  why: If the page names no host, patronictl list shows the primary. The head is the oldest transaction that no other session blocks. The waiting sessions are its victims.
  run: psql -h $NODE -c "SELECT pid, usename, state, pg_blocking_pids(pid) AS blocked_by, query FROM pg_stat_activity WHERE xact_start IS NOT NULL ORDER BY xact_start LIMIT 5"
  done: { typed: pg_blocking_pids }
  choose: [idle in transaction, active, no old transaction]
- do: End its session
  if: idle in transaction
  why: It runs no statement, so pg_cancel_backend has no effect. If it must finish, cancel an ALTER TABLE that waits for it instead. In a drill, claim lock-queue if an ALTER TABLE waits, and otherwise long-transaction.
  run: psql -h $NODE -c "SELECT pg_terminate_backend($PID)"
  done: { did: chaos postgres terminate }
- do: Cancel its statement
  if: active
  why: A schema change rolls back, and can be repeated later with a lock_timeout. In a drill, claim table-rewrite.
  run: psql -h $NODE -c "SELECT pg_cancel_backend($PID)"
  done: { did: chaos postgres cancel }
- do: Check whether statements scan the table
  if: no old transaction
  why: A lookup by ID should be an Index Scan of under a millisecond. The times in pg_stat_statements cover everything since its last reset, so compare the maximum with the mean.
  run: promql 'rate(pg_stat_user_tables_seq_scan[1m])'; psql -h $NODE -c 'SELECT left(query, 40), calls, mean_exec_time, max_exec_time FROM pg_stat_statements ORDER BY total_exec_time DESC LIMIT 5' -c "EXPLAIN SELECT value FROM orders WHERE id = 'a'"
  done: { typed: seq_scan }
  choose: [scans, no scans]
- do: Update the planner's statistics
  if: scans
  why: In a drill, claim slow-query.
  run: psql -h $NODE -c 'ANALYZE orders'
  done: { did: chaos postgres analyze }
- do: Check the disk
  if: no scans
  run: runbook slow-disk
  done: { typed: runbook slow-disk }
- do: Verify that nothing waits
  run: psql -h $NODE -c 'SELECT count(*) FROM pg_locks WHERE NOT granted'
  done: { typed: not granted }
