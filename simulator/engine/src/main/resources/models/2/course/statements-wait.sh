# Kills the connection that holds the locks, not those that wait for them.
# A page about unanswered requests names no server; writes go to the primary.
NODE=${NODE:-mysql-0}
blocker=$(mysql -h $NODE -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits' | head -1)
claim long-transaction $NODE
mysql -h $NODE -e "SELECT id, user, command, time FROM information_schema.processlist WHERE id = $blocker"
mysql -h $NODE -e "KILL $blocker"

while mysql -h $NODE -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits' | grep .; do :; done
