runbook: mysql-failover
symptom: the MySQL primary does not answer
alerts: [MysqlUnreachable, ReplicationStopped]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find the server that is down, and check its host
  why: A restart keeps every transaction. A failover loses those that no replica has received. Source_Host on a replica names the primary.
  run: promql 'mysql_up == 0 or up{job="mysql"} == 0'; ssh $OLD 'uptime; systemctl is-active mysql'
  done: { typed: uptime }
  choose: [server stopped, server running, host dead, back after a failover]
- do: Start the server
  if: server stopped
  why: In a drill, claim crash.
  run: ssh $OLD sudo systemctl start mysql
  done: { did: chaos unit start }
- do: Check its path to the replicas
  if: server running
  why: A failover would leave two writable servers. If ps aux shows mysqld in state T, resume it with kill -CONT instead; in a drill, claim pause.
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Choose the replica whose transactions include those of the other
  if: host dead
  why: Each must first apply its relay log, which the next steps discard. The wait prints 0 on success. In a drill, claim machine-down.
  run: |
    for n in $NEW $OTHER; do
      received=$(mysql -h $n -Nse 'SELECT received_transaction_set FROM performance_schema.replication_connection_status')
      mysql -h $n -Nse "START REPLICA SQL_THREAD; SELECT WAIT_FOR_EXECUTED_GTID_SET('$received', 60); SELECT @@gtid_executed"
    done
  done: { typed: gtid_executed }
- do: Promote it
  if: host dead
  why: With SET GLOBAL, it would be read-only again after its next restart.
  run: mysql -h $NEW -e 'STOP REPLICA; RESET REPLICA ALL; SET PERSIST super_read_only = OFF, read_only = OFF'
  done: { did: chaos mysql reset-replica }
- do: Repoint the other replica
  if: host dead
  run: mysql -h $OTHER -e "STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$NEW', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'secret', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1; START REPLICA"
  done: { did: chaos mysql change-source }
- do: Start a spare
  if: host dead
  run: ssh $SPARE sudo systemctl start mysql
  done: { did: chaos unit start }
- do: Clone the new primary onto the spare, and let it replicate
  if: host dead
  why: The server restarts after the copy. A copy of a primary has no replication user.
  run: |
    mysql -h $SPARE -e 'STOP REPLICA; SET PERSIST read_only = ON, super_read_only = ON'
    mysql -h $SPARE -e "SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$NEW:3306'"
    mysql -h $SPARE -e "CLONE INSTANCE FROM 'repl'@'$NEW':3306 IDENTIFIED BY 'secret'" &&
      until mysql -h $SPARE -Nse 'SELECT state FROM performance_schema.clone_status' | grep Completed; do sleep 1; done
    mysql -h $SPARE -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$NEW', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'secret', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1; START REPLICA"
  done: { did: chaos mysql clone }
- do: Verify that the replicas replicate
  run: alerts
  done: { resolved: ReplicationStopped }
- do: Delete the heartbeat row of the old primary
  if: host dead
  why: Nothing updates it any more, so it looks like growing lag on every server.
  run: mysql -h $NEW -e 'DELETE FROM heartbeat.heartbeat WHERE server_id <> @@server_id'
  done: { did: chaos mysql delete-heartbeat }
- do: Fence the old primary, clone the new one onto it, and let it replicate
  if: back after a failover
  why: It starts writable. The clone discards the transactions that only it has, so save them first.
  run: |
    mysql -h $OLD -e 'STOP REPLICA; SET PERSIST read_only = ON, super_read_only = ON'
    mysql -h $OLD -e "SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$NEW:3306'"
    mysql -h $OLD -e "CLONE INSTANCE FROM 'repl'@'$NEW':3306 IDENTIFIED BY 'secret'" &&
      until mysql -h $OLD -Nse 'SELECT state FROM performance_schema.clone_status' | grep Completed; do sleep 1; done
    mysql -h $OLD -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$NEW', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'secret', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1; START REPLICA"
  done: { did: chaos mysql clone }
