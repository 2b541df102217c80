# Reads the replica's error before choosing between a start and a new copy of the data.
status=$(mysql -h $NODE -e 'SHOW REPLICA STATUS\G')
claim replica-lag $NODE
primary=$(echo "$status" | awk '$1 == "Source_Host:" {print $2}')

if echo "$status" | grep 'error 1236'; then
  mysql -h $NODE -e "STOP REPLICA; SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$primary:3306'"
  mysql -h $NODE -e "CLONE INSTANCE FROM 'repl'@'$primary':3306 IDENTIFIED BY 'secret'"
  mysql -h $NODE -e "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$primary', SOURCE_AUTO_POSITION = 1"
fi
mysql -h $NODE -e 'START REPLICA'

until mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep 'Seconds_Behind_Source: 0'; do :; done
