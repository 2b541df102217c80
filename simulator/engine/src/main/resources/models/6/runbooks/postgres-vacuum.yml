runbook: postgres-vacuum
symptom: vacuum cannot remove or freeze old rows
alerts: [PostgresDeadTuples, PostgresTransactionIdAge]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find the oldest transaction
  why: Vacuum keeps every row version that it might see. If neither list has an old one, check the slots (runbook postgres-wal).
  run: psql -h $PRIMARY -c 'SELECT pid, usename, state, age(backend_xmin) FROM pg_stat_activity WHERE backend_xmin IS NOT NULL ORDER BY 4 DESC LIMIT 3' -c 'SELECT gid, owner, age(transaction) FROM pg_prepared_xacts'
  done: { typed: pg_prepared_xacts }
  choose: [session, prepared transaction]
- do: End the session
  if: session
  run: psql -h $PRIMARY -c "SELECT pg_terminate_backend($PID)"
  done: { did: chaos postgres terminate }
- do: Roll it back, once its owner confirms that it must not commit
  if: prepared transaction
  why: It has no session, and survives restarts and failovers.
  run: psql -h $PRIMARY -c "ROLLBACK PREPARED '$GID'"
  done: { did: chaos postgres finish-prepared }
- do: Vacuum the table
  why: VACUUM FULL would block the application while it rewrites the table.
  run: psql -h $PRIMARY -c 'VACUUM orders'
  done: { did: chaos postgres vacuum }
