runbook: replication-stopped
symptom: a replication thread of a MySQL replica is not running
alerts: [ReplicationStopped]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Read the state and the last error of both threads
  why: If the replica cannot connect to its source, follow mysql-failover instead.
  run: mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep -E 'Source_Host|_Running:|_Error:'
  done: { typed: show replica status }
  choose: [no error, error 1236 or 1062]
- do: Clone the primary
  if: error 1236 or 1062
  why: The primary has purged what the replica needs, or their data differs. A restart changes neither.
  run: |
    mysql -h $NODE -e "STOP REPLICA; SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$PRIMARY:3306'"
    mysql -h $NODE -e "CLONE INSTANCE FROM 'repl'@'$PRIMARY':3306 IDENTIFIED BY 'secret'"
    mysql -h $NODE -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$PRIMARY'"
  done: { did: chaos mysql clone }
- do: Start the threads
  run: mysql -h $NODE -e 'START REPLICA'
  done: { did: chaos replication start }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: ReplicationStopped }
