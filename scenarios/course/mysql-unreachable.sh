# Connects as an administrator. If the server answers, locks out the user with the most connections.
# A page about unanswered requests names no server.
NODE=${NODE:-$(promql 'mysql_up == 0' | grep -o 'mysql-[0-9]')}
# A client that is being refused occupies the administrators' reserved connection for a moment.
admin() { for try in 1 2 3 4 5; do mysql "$@" && break; sleep 1; done; }

if mysql -h $NODE --connect-timeout=3 -Nse 'SELECT 1' 2>&1 | grep -E '^1$|ERROR 1040'; then
  users=$(admin -h $NODE -Nse 'SELECT count(*), user FROM information_schema.processlist GROUP BY user')
  claim connection-leak $NODE
  user=$(echo "$users" | sort -rn | awk 'NR == 1 {print $2}')
  admin -h mysql-0 -e "ALTER USER $user ACCOUNT LOCK"
  kills=$(admin -h $NODE -Nse "SELECT id FROM information_schema.processlist WHERE user = '$user'" | sed 's/.*/KILL &;/')
  admin -h $NODE -e "$kills"
else
  pid=$(ssh $NODE ps aux | awk '/mysqld/ && $8 ~ /T/ {print $2}')
  claim pause $NODE
  ssh $NODE sudo kill -CONT $pid
fi

while promql 'mysql_up == 0' | grep mysql-; do sleep 1; done
