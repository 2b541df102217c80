# Connects as an administrator. If the server answers, finds out why its connections pile up.
until NODE=$(promql 'mysql_up == 0' | grep -o 'mysql-[0-9]'); do :; done
# A client that is being refused occupies the administrators' reserved connection for a moment.
admin() { for try in 1 2 3 4 5; do mysql "$@" && break; sleep 1; done; }

if mysql -h $NODE --connect-timeout=3 -Nse 'SELECT 1' 2>&1 | grep -E '^1$|ERROR 1040'; then
  most=$(admin -h $NODE -Nse 'SELECT count(*), user, state FROM information_schema.processlist GROUP BY user, state' | sort -rn | head -1)
  user=$(echo "$most" | awk '{print $2}')
  if [ $user != app ]; then
    claim connection-leak $NODE
    primary=$(admin -h $NODE -e 'SHOW REPLICA STATUS\G' | awk '$1 == "Source_Host:" {print $2}')
    admin -h ${primary:-$NODE} -e "ALTER USER $user ACCOUNT LOCK"
    query="SELECT id FROM information_schema.processlist WHERE user = '$user'"
  elif echo "$most" | grep 'metadata lock'; then
    claim metadata-lock $NODE
    query="SELECT blocking_pid FROM sys.schema_table_lock_waits WHERE waiting_lock_type = 'EXCLUSIVE' AND blocking_pid <> waiting_pid"
  else
    claim long-transaction $NODE
    query='SELECT blocking_pid FROM sys.innodb_lock_waits WHERE blocking_query IS NULL LIMIT 1'
  fi
  kills=$(admin -h $NODE -Nse "$query" | sed 's/.*/KILL &;/')
  admin -h $NODE -e "$kills"
else
  pid=$(ssh $NODE ps aux | awk '/mysqld/ && $8 ~ /T/ {print $2}')
  claim pause $NODE
  ssh $NODE sudo kill -CONT $pid
fi

while promql 'mysql_up == 0' | grep mysql-; do sleep 1; done
