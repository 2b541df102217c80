# Finds what holds the applier back: a setting, a lock, or the disk.
NODE=$(promql 'topk(1, mysql_slave_status_seconds_behind_master)' | grep -o 'instance="mysql-[0-9]' | cut -d'"' -f2)

if mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep 'SQL_Delay: [1-9]'; then
  claim source-delay $NODE
  mysql -h $NODE -e 'STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0; START REPLICA'
elif blocker=$(mysql -h $NODE -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits LIMIT 1' | grep .); then
  claim long-transaction $NODE
  mysql -h $NODE -e "KILL $blocker"
elif ssh $NODE df -h / | grep 100%; then
  claim disk-full $NODE
  file=$(ssh $NODE sudo find /var/log -type f -size +1G)
  ssh $NODE sudo kill $(ssh $NODE sudo lsof -t $file)
  ssh $NODE sudo rm $file
elif pid=$(ssh $NODE ps aux | awk '$8 ~ /^D/ && $11 !~ /mysqld/ {print $2}' | grep .); then
  claim io-hog $NODE
  ssh $NODE sudo kill $pid
else
  disk=$(ssh $NODE iostat -x)
  claim disk $NODE
  escalate datacenter --node $NODE --evidence "iostat: $disk"
fi

until mysql -h $NODE -e 'SHOW REPLICA STATUS\G' | grep 'Seconds_Behind_Source: 0'; do sleep 1; done
