runbook: replication-stopped
symptom: a replication thread of a MySQL replica is not running
alerts: [ReplicationStopped]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Read the state and the last error of both threads
  why: If the page names no host, check each replica. If no replica can connect to the source, follow mysql-failover instead.
  run: mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep -E 'Source_Host|_Running:|_Error:'
  done: { typed: show replica status }
  choose: [no error, connecting, "error 1236, 1032 or 1062"]
- do: Clone the primary
  if: error 1236, 1032 or 1062
  why: The primary has purged what the replica needs, or their data differs. Skipping the transaction leaves it different. In a drill, claim stopped-receiver for 1236, and otherwise errant-write.
  run: |
    mysql -h $NODE -e 'STOP REPLICA; SET PERSIST read_only = ON, super_read_only = ON'
    mysql -h $NODE -e "SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$PRIMARY:3306'"
    mysql -h $NODE -e "CLONE INSTANCE FROM 'repl'@'$PRIMARY':3306 IDENTIFIED BY 'secret'" &&
      until mysql -h $NODE -Nse 'SELECT state FROM performance_schema.clone_status' | grep Completed; do sleep 1; done
    mysql -h $NODE -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$PRIMARY', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'secret', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1"
  done: { did: chaos mysql clone }
- do: Start the threads
  why: In a drill, claim stopped-applier or stopped-receiver if there was no error.
  run: mysql -h $NODE -e 'START REPLICA'
  done: { did: chaos replication start }
- do: Check the path to the source
  if: connecting
  why: The receiver tries again once a minute.
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: ReplicationStopped }
- do: List the transactions that only this replica has
  why: A write on a replica can stop it again later, and reaches the other servers if it is promoted.
  run: |
    executed=$(mysql -h $NODE -Nse 'SELECT @@gtid_executed')
    mysql -h $PRIMARY -Nse "SELECT GTID_SUBTRACT('$executed', @@gtid_executed)"
  done: { typed: gtid_subtract }
  choose: [none, errant transactions]
- do: Find out who wrote them, then clone the primary as in steps 2 and 3
  if: errant transactions
