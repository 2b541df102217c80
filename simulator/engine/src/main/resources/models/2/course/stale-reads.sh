# Checks for a configured delay, then for a disk that holds the applier back.
if mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep 'SQL_Delay: [1-9]'; then
  claim replica-lag $NODE
  mysql -h $NODE -e 'STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0; START REPLICA'
else
  disk=$(ssh $NODE iostat -x)
  claim disk $NODE
  escalate datacenter --node $NODE --evidence "iostat: $disk"
fi

until mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep 'Seconds_Behind_Source: 0'; do :; done
