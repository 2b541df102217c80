runbook: pool-exhaustion
symptom: requests wait for a connection from a pool
alerts: [ConnectionPoolExhausted]
contact: Services
steps:
- do: Compare the connections in use with those that calls account for
  why: >-
    The second query is their average number. If it is far lower, connections leak. If it is as high,
    calls have become slow or more frequent; if they wait for locks, use the runbook postgres-locks.
  run: promql 'db_client_connection_count{db_client_connection_state="used"}'; promql 'rate(db_client_connection_use_time_seconds_sum[1m])'
  done: { typed: use_time_seconds }
- do: Check the releases and settings of the service
  why: Add --revision to see what a revision has changed. The latest one need not be the cause.
  run: kubectl rollout history deployment/$SERVICE
  done: { typed: rollout history }
  choose: [new revision, leak, slow statements, more traffic]
- do: Return to a revision from before the leak
  if: new revision
  why: With a leak, a larger pool or a restart only buys time.
  run: kubectl rollout undo deployment/$SERVICE --to-revision $REVISION
  done: { typed: rollout undo }
- do: Ask the application team to fix the leak, and restart the instances meanwhile
  if: leak
  run: escalate application --service $SERVICE --evidence "pool connections leak"; kubectl rollout restart deployment/$SERVICE
  done: { did: chaos escalate }
- do: Refresh the statistics of the planner
  if: slow statements
  why: If pg_stat_activity shows statements that are slow without waiting, they probably scan the table.
  run: psql -h $PRIMARY -c 'ANALYZE orders'
  done: { did: chaos postgres analyze }
- do: Enlarge the pool
  if: more traffic
  why: The pools of all instances together must stay below the connection limit of the database.
  run: kubectl set env deployment/$SERVICE POOL_SIZE=$SIZE
  done: { typed: POOL_SIZE }
- do: Verify that no request waits
  run: promql db_client_connection_pending_requests
  done:
    typed: pending_requests
    promql: max(db_client_connection_pending_requests) == 0
