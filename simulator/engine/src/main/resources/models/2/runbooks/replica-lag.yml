runbook: replica-lag
symptom: a MySQL replica replicates but falls behind
alerts: [MysqlReplicaLag, ConsistencyLagHigh]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Check what the applier waits for
  why: If it waits for a row lock, follow lock-waits instead.
  run: mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep -E 'Behind|Delay|State'
  done: { typed: show replica status }
  choose: [delay, no delay]
- do: Remove the delay
  if: delay
  run: mysql -h $NODE -e 'STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0; START REPLICA'
  done: { did: chaos mysql change-delay }
- do: Check the disk
  if: no delay
  run: ssh $NODE iostat -x
  done: { typed: iostat }
- do: If the disk is busy and completes few writes, send that to the data center
  if: no delay
  run: ssh $NODE iostat -x | escalate datacenter --node $NODE
  done: { did: chaos escalate }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: MysqlReplicaLag }
