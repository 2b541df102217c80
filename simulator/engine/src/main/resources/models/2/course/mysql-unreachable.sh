# Connects as an administrator. If that works, locks out the user with the most connections.
# A page about unanswered requests names no server.
NODE=${NODE:-$(promql 'mysql_up == 0' | grep -o 'mysql-[0-9]')}
if users=$(timeout 3 mysql -h $NODE -Nse 'SELECT count(*), user FROM information_schema.processlist GROUP BY user'); then
  claim connection-leak $NODE
  user=$(echo "$users" | sort -rn | awk 'NR == 1 {print $2}')
  mysql -h mysql-0 -e "ALTER USER $user ACCOUNT LOCK"
  mysql -h $NODE -Nse "SELECT id FROM information_schema.processlist WHERE user = '$user'" |
    sed 's/.*/KILL &;/' > /tmp/kill.sql
  mysql -h $NODE < /tmp/kill.sql
else
  pid=$(ssh $NODE ps aux | awk '/mysqld/ && $8 ~ /T/ {print $2}')
  claim pause $NODE
  ssh $NODE sudo kill -CONT $pid
fi

while promql 'mysql_up == 0' | grep mysql-; do :; done
