# Asks the primary what its statements wait for, and ends the blocker, not its victims.
primary=$(promql 'mysql_global_variables_read_only == 0' | grep -o 'mysql-[0-9]')
states=$(mysql -h $primary -Nse 'SELECT state, count(*) FROM information_schema.processlist GROUP BY state')

if echo "$states" | grep 'metadata lock'; then
  claim metadata-lock $primary
  blocker=$(mysql -h $primary -Nse "SELECT blocking_pid FROM sys.schema_table_lock_waits WHERE waiting_lock_type = 'EXCLUSIVE' AND blocking_pid <> waiting_pid")
  mysql -h $primary -e "KILL $blocker"
elif blocker=$(mysql -h $primary -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits WHERE blocking_query IS NULL LIMIT 1' | grep .); then
  claim long-transaction $primary
  mysql -h $primary -e "KILL $blocker"
elif ssh $primary df -h /var/lib/mysql | grep 100%; then
  claim disk-full $primary
  ssh $primary sudo rm $(ssh $primary sudo find /var -type f -size +1G | grep -vE 'binlog|[.]ibd')
else
  disk=$(ssh $primary iostat -x)
  claim disk $primary
  escalate datacenter --node $primary --evidence "commits wait for the disk: $disk"
fi

while alerts | grep 'firing  *RequestsUnanswered'; do sleep 30; done
