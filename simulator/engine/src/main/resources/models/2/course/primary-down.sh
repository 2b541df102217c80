# Restarts the primary if its host is alive. Otherwise promotes the replica with the most
# transactions, repoints the other, and clones onto the spare.
old=$(promql 'mysql_up == 0 or up{job="mysql"} == 0' | grep -o 'mysql-[0-9]' | head -1)
claim crash $old

if ssh $old uptime; then
  ssh $old sudo systemctl start mysql
  primary=$old
  replicas=$(seq 0 2 | sed 's/^/mysql-/' | grep -v $old)
else
  primary=$(seq 0 2 | sed 's/^/mysql-/' | grep -v $old | head -1)
  other=$(seq 0 2 | sed 's/^/mysql-/' | grep -v $old | tail -1)
  executed=$(mysql -h $other -Nse 'SELECT @@gtid_executed')
  if [ "$(mysql -h $primary -Nse "SELECT GTID_SUBSET('$executed', @@gtid_executed)")" = 0 ]; then
    behind=$primary primary=$other other=$behind
  fi
  follow="CHANGE REPLICATION SOURCE TO SOURCE_HOST = '$primary', SOURCE_AUTO_POSITION = 1; START REPLICA"
  mysql -h $primary -e 'STOP REPLICA; RESET REPLICA ALL; SET GLOBAL read_only = OFF'
  mysql -h $other -e "STOP REPLICA; $follow"

  ssh mysql-3 sudo systemctl start mysql
  mysql -h mysql-3 -e "STOP REPLICA; SET GLOBAL super_read_only = OFF, clone_valid_donor_list = '$primary:3306'"
  mysql -h mysql-3 -e "CLONE INSTANCE FROM 'repl'@'$primary':3306 IDENTIFIED BY 'secret'"
  mysql -h mysql-3 -e "$follow"
  replicas="$other mysql-3"
fi

for replica in $replicas; do
  until mysql -h $replica -e 'SHOW REPLICA STATUS\G' | grep 'Seconds_Behind_Source: 0'; do :; done
done
