runbook: failed-writes
symptom: an application reads from PostgreSQL but cannot write to it
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find the services whose queries fail, and read the error
  run: promql 'app_server_address_error_type:calls:rate2m{server_address="postgres", error_type!=""} > 0'; kubectl logs deployment/$SERVICE | grep -v HTTP/ | tail -5
  done: { typed: error_type }
- do: Check the members, and what the sessions of the primary wait for
  why: For etcd or two primaries, use the runbook postgres-primary. For locks, use postgres-locks.
  run: patronictl list; patronictl history; psql -h $PRIMARY -c 'SELECT wait_event, count(*) FROM pg_stat_activity GROUP BY 1'
  done: { typed: patronictl list }
  choose: [read-only errors, no leader, SyncRep]
- do: Restart the service that gets them
  if: read-only errors
  why: Its instances still use the address of the former primary. Switching back would interrupt all other clients.
  run: kubectl rollout restart deployment/$SERVICE
  done: { typed: rollout restart }
- do: End the maintenance mode, unless someone is still working on the cluster
  if: no leader
  why: Patroni then promotes the most advanced standby. Writes that it had not received are lost.
  run: patronictl resume
  done: { did: chaos patroni edit-config }
- do: Have the machine of the former primary repaired if it does not answer SSH
  if: no leader
  run: escalate datacenter --node $NODE --evidence 'ssh times out'
  done: { did: chaos escalate }
- do: Start the standby
  if: SyncRep
  why: If it cannot start, turn off synchronous_mode_strict with patronictl edit-config, and accept the risk of lost commits.
  run: ssh $NODE sudo systemctl start patroni
  done: { did: chaos unit start }
- do: Verify that the queries succeed
  run: promql 'rate(db_client_operation_duration_seconds_count{error_type!=""}[1m]) > 0'
  done:
    typed: db_client_operation
    promql: absent(rate(db_client_operation_duration_seconds_count{error_type!=""}[1m]) > 0)
