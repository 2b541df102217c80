# Clients cannot read their own recent writes.
runbook: replication-lag
symptom: replicas return stale data
alerts: [ConsistencyLagHigh, ReplicationStopped]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Check the replication status
  why: Seconds_Behind_Master is NULL while replication is stopped, and 0 during an undetected partition.
  run: SHOW SLAVE STATUS\G
  done: { typed: show slave status }
  choose: [late, stopped, log gone]
- do: Add a read replica
  if: late
  why: Replicas that are overloaded with reads fall behind in applying the primary's changes.
  run: chaos replication add-replica --node $SPARE
  done: { did: chaos replication add-replica }
- do: Start the replication threads
  if: stopped
  run: chaos replication start --nodes $REPLICA
  done:
    did: chaos replication start
    promql: |
      min(mysql_slave_status_slave_io_running or mysql_slave_status_replica_io_running) == 1
      and min(mysql_slave_status_slave_sql_running or mysql_slave_status_replica_sql_running) == 1
- do: Rebuild the replica
  if: log gone
  why: Error 1236 means that the primary has purged binary logs that the replica needs.
  run: chaos replication rebuild --nodes $REPLICA
  done: { did: chaos replication rebuild }
- do: Verify that all replicas have caught up
  run: promql 'mysql_slave_status_seconds_behind_master or mysql_slave_status_seconds_behind_source'
  done:
    promql: |
      max(mysql_slave_status_seconds_behind_master or mysql_slave_status_seconds_behind_source) < 1
      and min(mysql_slave_status_slave_io_running or mysql_slave_status_replica_io_running) == 1
      and min(mysql_slave_status_slave_sql_running or mysql_slave_status_replica_sql_running) == 1
- do: Assess which clients read stale data, and the impact
