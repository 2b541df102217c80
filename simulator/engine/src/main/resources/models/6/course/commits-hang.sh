# A commit needs free space, a working disk and the acknowledgment of a replica.
primary=$(promql 'last_over_time(mysql_global_variables_read_only[1m]) == 0 or mysql_up == 0' | grep -o 'mysql-[0-9]' | head -1)
replica=$(seq 0 2 | sed 's/^/mysql-/' | grep -v $primary | head -1)

if ssh $primary df -h /var/lib/mysql | grep -E '(99|100)%'; then
  files=$(ssh $primary sudo du -ak /var/lib/mysql)
  retention=$(mysql -h $replica -Nse 'SELECT @@binlog_expire_logs_seconds')
  if [ $(mysql -h $primary -Nse 'SELECT @@binlog_expire_logs_seconds') = $retention ]; then
    claim disk-full $primary
    ssh $primary sudo rm $(echo "$files" | grep '[.]' | grep -vE 'binlog|relay|[.]ibd|#' | sort -n | tail -1 | awk '{print $2}')
  else
    claim binlog-retention $primary
    oldest=$(echo "$files" | grep -o '/.*binlog\.[0-9].*' | sort | head -1)
    # PURGE needs some space itself. It follows at once, before the waiting commits take that space.
    ssh $primary "sudo rm $oldest && mysql -e 'PURGE BINARY LOGS BEFORE NOW() - INTERVAL $retention SECOND; SET PERSIST binlog_expire_logs_seconds = $retention'"
  fi
elif mysql -h $primary -Nse 'SELECT DISTINCT state FROM information_schema.processlist' | grep 'semi-sync ACK'; then
  ssh $primary sudo iptables -S | grep DROP || exit
  claim firewall $primary
  ssh $primary sudo iptables -F
  # The waiting commits hold every connection, and would keep the replicas out.
  mysql -h $primary -e 'SET GLOBAL max_connections = 1000'
else
  disk=$(ssh $primary iostat -x)
  claim disk $primary
  escalate datacenter --node $primary --evidence "commits wait for the disk: $disk"
fi

while mysql -h $primary -Nse "SELECT id FROM information_schema.processlist WHERE state LIKE '%commit' AND time > 1" | grep -m1 .; do sleep 1; done
