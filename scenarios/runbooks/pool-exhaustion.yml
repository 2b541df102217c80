runbook: pool-exhaustion
symptom: requests wait for a connection from a pool
alerts: [ConnectionPoolExhausted]
contact: Services
steps:
- do: Compare the connections in use with those that calls account for
  why: The second query is their average number. If it is far lower, connections leak.
  run: promql 'db_client_connection_count{db_client_connection_state="used"}'; promql 'rate(db_client_connection_use_time_seconds_sum[1m])'
  done: { typed: use_time_seconds }
- do: Check the releases and settings of the service
  why: If nothing changed and calls have become slow, use the runbook dependency-outage.
  run: kubectl rollout history deployment/$SERVICE
  done: { typed: rollout history }
  choose: [new revision, leak, more traffic]
- do: Roll it back
  if: new revision
  why: With a leak, a larger pool or a restart only buys time.
  run: kubectl rollout undo deployment/$SERVICE
  done: { did: chaos service rollback }
- do: Ask the application team to fix the leak, and restart the instances meanwhile
  if: leak
  run: escalate application --node $SERVICE-0 --evidence "pool connections leak"; kubectl rollout restart deployment/$SERVICE
  done: { did: chaos escalate }
- do: Enlarge the pool
  if: more traffic
  why: The pools of all instances together must stay below the connection limit of the database.
  run: chaos service pool --edge $SERVICE:$POOL --size $SIZE
  done: { did: chaos service pool }
- do: Verify that no request waits
  run: promql db_client_connection_pending_requests
  done:
    typed: pending_requests
    promql: max(db_client_connection_pending_requests) == 0
