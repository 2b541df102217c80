runbook: postgres-connections
symptom: PostgreSQL is running out of connections
alerts: [PostgresConnectionsNearLimit, PostgresConnectionsExhausted, PgbouncerClientsNearLimit]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Count the sessions of each role
  why: The last connections are reserved for superusers, so postgres can still connect.
  run: psql -h $NODE -c 'SELECT usename, state, wait_event_type, count(*) FROM pg_stat_activity GROUP BY 1, 2, 3 ORDER BY 4 DESC'
  done: { typed: pg_stat_activity }
  choose: [most are idle, most wait]
- do: Limit the role that holds them
  if: most are idle
  why: Otherwise its client replaces the sessions that you end.
  run: psql -h $NODE -c "ALTER ROLE $ROLE CONNECTION LIMIT 5"
  done: { did: chaos postgres limit-role }
- do: End its sessions
  if: most are idle
  run: psql -h $NODE -c "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE usename = '$ROLE'"
  done: { did: chaos postgres terminate }
- do: Release the waiting statements
  if: most wait
  why: Each holds a connection, so a higher limit only lengthens the queue.
  run: runbook postgres-locks
  done: { typed: postgres-locks }
- do: Verify that the application can connect
  run: psql -h $NODE -U app -c 'SELECT 1'
  done: { typed: -U app }
