runbook: mysql-failover
symptom: the MySQL primary does not answer
alerts: [MysqlUnreachable, ReplicationStopped]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Find the server that is down, and check its host
  why: A restart keeps every transaction. A failover loses those that no replica has received.
  run: promql 'mysql_up == 0 or up{job="mysql"} == 0'; ssh $OLD uptime
  done: { typed: uptime }
  choose: [host alive, host dead]
- do: Start the server
  if: host alive
  run: ssh $OLD sudo systemctl start mysql
  done: { did: chaos unit start }
- do: Choose the replica whose transactions include those of the other
  if: host dead
  run: for n in $NEW $OTHER; do mysql -h $n -Nse 'SELECT @@gtid_executed'; done
  done: { typed: gtid_executed }
- do: Promote it
  if: host dead
  why: If the old primary ever returns, set super_read_only on it and clone it.
  run: mysql -h $NEW -e 'STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF'
  done: { did: chaos mysql reset-replica }
- do: Repoint the other replica
  if: host dead
  run: mysql -h $OTHER -e "STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$NEW'; START REPLICA"
  done: { did: chaos mysql change-source }
- do: Start a spare
  if: host dead
  run: ssh $SPARE sudo systemctl start mysql
  done: { did: chaos unit start }
- do: Clone the new primary onto the spare, and let it replicate
  if: host dead
  run: |
    mysql -h $SPARE -e "STOP REPLICA; SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$NEW:3306'"
    mysql -h $SPARE -e "CLONE INSTANCE FROM 'repl'@'$NEW':3306 IDENTIFIED BY 'secret'"
    mysql -h $SPARE -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$NEW'; START REPLICA"
  done: { did: chaos mysql clone }
- do: Verify that the replicas replicate
  run: alerts
  done: { resolved: ReplicationStopped }
