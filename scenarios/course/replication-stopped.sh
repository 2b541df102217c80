# Reads the replica's error before choosing between a start and a new copy of the data.
status=$(mysql -h $NODE -e 'SHOW REPLICA STATUS\G')
claim replica-lag $NODE
primary=$(echo "$status" | awk '$1 == "Source_Host:" {print $2}')

if echo "$status" | grep 'error 1236'; then
  mysql -h $NODE -e 'STOP REPLICA; SET PERSIST read_only = ON, super_read_only = ON'
  mysql -h $NODE -e "SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$primary:3306'"
  mysql -h $NODE -e "CLONE INSTANCE FROM 'repl'@'$primary':3306 IDENTIFIED BY 'secret'" &&
    until mysql -h $NODE -Nse 'SELECT state FROM performance_schema.clone_status' | grep Completed; do sleep 1; done
  mysql -h $NODE -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$primary', SOURCE_USER = 'repl', SOURCE_PASSWORD = 'secret', SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1"
fi
mysql -h $NODE -e 'START REPLICA'

# The lag can read 0 while the receiver is not running.
until [ $(mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep -cE '_Running: Yes|Behind_Source: 0') = 3 ]; do sleep 1; done
