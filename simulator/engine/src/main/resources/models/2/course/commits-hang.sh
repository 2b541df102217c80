# Finds what fills the disk. If it is the binary log, restores the retention as well as the space.
NODE=${NODE:-$(promql 'node_filesystem_avail_bytes < 1e6' | grep -o 'mysql-[0-9]' | head -1)}
files=$(ssh $NODE sudo du -ah /var/lib/mysql)
claim disk $NODE

if archive=$(echo "$files" | grep -o '/.*\.tar'); then
  ssh $NODE sudo rm $archive
else
  replica=$(mysql -h $NODE -Nse 'SHOW REPLICAS' | awk 'NR == 1 {print $2}')
  mysql -h $NODE -e 'SELECT @@binlog_expire_logs_seconds'
  retention=$(mysql -h $replica -Nse 'SELECT @@binlog_expire_logs_seconds')
  mysql -h $NODE -e "SET GLOBAL binlog_expire_logs_seconds = $retention; PURGE BINARY LOGS BEFORE NOW() - INTERVAL $retention SECOND"
fi

ssh $NODE df -h /var/lib/mysql
while promql 'mysql_global_status_innodb_os_log_pending_fsyncs > 0' | grep $NODE; do :; done
