# Reads the replica's error before choosing between a start, a new copy and the network.
NODE=${NODE:-$(promql 'mysql_slave_status_slave_io_running == 0 or mysql_slave_status_slave_sql_running == 0' |
  grep -o 'instance="mysql-[0-9]' | cut -d'"' -f2)}
status=$(mysql -h $NODE -e 'SHOW REPLICA STATUS\G')
primary=$(echo "$status" | awk '$1 == "Source_Host:" {print $2}')

clone() {
  mysql -h $NODE -e 'STOP REPLICA; SET PERSIST read_only = ON, super_read_only = ON'
  mysql -h $NODE -e "SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$primary:3306'"
  mysql -h $NODE -e "CLONE INSTANCE FROM 'repl'@'$primary':3306 IDENTIFIED BY 'secret'" &&
    until mysql -h $NODE -Nse 'SELECT state FROM performance_schema.clone_status' | grep Completed; do sleep 1; done
  mysql -h $NODE -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$primary', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'secret', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1; START REPLICA"
}

if echo "$status" | grep 'error 1236'; then
  claim stopped-receiver $NODE
  clone
elif echo "$status" | grep -E 'SQL_Errno: 10(32|62)'; then
  claim errant-write $NODE
  clone
elif echo "$status" | grep 'SQL_Running: No'; then
  claim stopped-applier $NODE
  mysql -h $NODE -e 'START REPLICA'
elif ssh $NODE sudo iptables -S | grep DROP; then
  claim firewall $NODE
  ssh $NODE sudo iptables -F
elif ssh $NODE tc qdisc show dev eth0 | grep netem; then
  claim qdisc $NODE
  ssh $NODE sudo tc qdisc del dev eth0 root
elif ssh $primary sudo iptables -S | grep DROP; then
  claim firewall $primary
  ssh $primary sudo iptables -F
else
  loss=$(ssh $NODE ping -c 3 $primary | grep 'packet loss')
  claim partition $NODE
  escalate network --node $NODE --evidence "ping from $NODE to $primary: $loss"
fi

# The lag can read 0 while the receiver is not running.
until [ $(mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep -cE '_Running: Yes|Behind_Source: 0') = 3 ]; do sleep 1; done
