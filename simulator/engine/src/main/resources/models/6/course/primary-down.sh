# Repairs the primary or its network if its host is alive. Otherwise promotes the replica with the
# most transactions, repoints the other, and clones onto the spare.
old=$(promql 'mysql_slave_status_slave_io_running == 0' | grep -o 'master_host="mysql-[0-9]' | head -1 | cut -d'"' -f2)
old=${old:-$(promql 'mysql_up == 0' | grep -o 'mysql-[0-9]')}
replicas=$(seq 0 2 | sed 's/^/mysql-/' | grep -v $old)

host=$(ssh $old 'systemctl is-active mysql; sudo iptables -S; tc qdisc show dev eth0; ps -o stat,cmd -C mysqld')
if [ $? != 255 ]; then
  if ! echo "$host" | grep '^active'; then
    claim crash $old
    ssh $old sudo systemctl start mysql
  elif echo "$host" | grep DROP; then
    claim firewall $old
    ssh $old sudo iptables -F
  elif echo "$host" | grep netem; then
    claim qdisc $old
    ssh $old sudo tc qdisc del dev eth0 root
  elif echo "$host" | grep '^T'; then
    claim pause $old
    ssh $old sudo pkill -CONT mysqld
  else
    loss=$(ssh $old ping -c 3 $(echo "$replicas" | head -1) | grep 'packet loss')
    claim partition $old
    escalate network --node $old --evidence "ping from $old to a replica: $loss"
  fi
else
  claim machine-down $old
  primary=$(echo "$replicas" | head -1)
  other=$(echo "$replicas" | tail -1)
  for n in $primary $other; do
    received=$(mysql -h $n -Nse 'SELECT received_transaction_set FROM performance_schema.replication_connection_status')
    mysql -h $n -Nse "START REPLICA SQL_THREAD; SELECT WAIT_FOR_EXECUTED_GTID_SET('$received', 60)"
  done
  executed=$(mysql -h $other -Nse 'SELECT @@gtid_executed')
  if [ "$(mysql -h $primary -Nse "SELECT GTID_SUBSET('$executed', @@gtid_executed)")" = 0 ]; then
    behind=$primary primary=$other other=$behind
  fi
  follow="CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$primary', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'secret', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1; START REPLICA"
  mysql -h $primary -e 'STOP REPLICA; RESET REPLICA ALL; SET PERSIST super_read_only = OFF, read_only = OFF'
  mysql -h $other -e "STOP REPLICA; $follow"
  mysql -h $primary -e 'DELETE FROM heartbeat.heartbeat WHERE server_id <> @@server_id'

  ssh mysql-3 sudo systemctl start mysql
  mysql -h mysql-3 -e 'STOP REPLICA; SET PERSIST read_only = ON, super_read_only = ON'
  mysql -h mysql-3 -e "SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$primary:3306'"
  mysql -h mysql-3 -e "CLONE INSTANCE FROM 'repl'@'$primary':3306 IDENTIFIED BY 'secret'" &&
    until mysql -h mysql-3 -Nse 'SELECT state FROM performance_schema.clone_status' | grep Completed; do sleep 1; done
  mysql -h mysql-3 -e "$follow"
  replicas="$other mysql-3"
fi

# The lag can read 0 while the receiver is not running.
for replica in $replicas; do
  until [ $(mysql -h $replica -e 'SHOW REPLICA STATUS\G' | grep -cE '_Running: Yes|Behind_Source: 0') = 3 ]; do sleep 1; done
done
