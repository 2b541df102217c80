runbook: replica-lag
symptom: a MySQL replica replicates but falls behind
alerts: [MysqlReplicaLag, ConsistencyLagHigh]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Check what the applier waits for
  why: If the page names no replica, find it with the metric mysql_slave_status_seconds_behind_master.
  run: mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep -E 'Behind|Delay|State'; mysql -h $NODE -e 'SELECT blocking_pid FROM sys.innodb_lock_waits'; ssh $NODE df -h
  done: { typed: show replica status }
  choose: [delay, a blocker, no space, none of these]
- do: Remove the delay
  if: delay
  why: In a drill, claim source-delay.
  run: mysql -h $NODE -e 'STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0; START REPLICA'
  done: { did: chaos mysql change-delay }
- do: End the blocking transaction
  if: a blocker
  run: runbook lock-waits
  done: { typed: runbook lock-waits }
- do: Free the space
  if: no space
  run: runbook disk-full
  done: { typed: runbook disk-full }
- do: Check the disk
  if: none of these
  run: runbook slow-disk
  done: { typed: runbook slow-disk }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: ConsistencyLagHigh }
