# Repairs what keeps Patroni from acting, and promotes nothing by hand.
down=$(promql 'up{job=~"etcd|patroni"} == 0 or pg_up == 0')
hosts=$(echo "$down" | grep -oE '(etcd|postgres)-[0-9]' | sort -u)
list=$(echo $hosts | tr ' ' ,)

if echo "$down" | grep 'job="etcd"'; then
  if ssh ${list%,*} systemctl is-active etcd; then
    claim pause $list
    for host in $hosts; do ssh $host sudo pkill -CONT etcd; done
  else
    claim crash $list
    for host in $hosts; do ssh $host sudo systemctl start --no-block etcd; done
  fi
elif echo "$down" | grep 'job="patroni"'; then
  ssh $hosts ps -o stat,cmd -C patroni
  claim frozen-patroni $hosts
  ssh $hosts sudo systemctl restart patroni
elif patronictl list | grep 'Maintenance mode'; then
  claim crash $hosts
  patronictl resume
elif ssh postgres-0 sudo iptables -S | grep DROP; then
  claim firewall postgres
  for host in postgres-0 postgres-1 postgres-2; do ssh $host sudo iptables -F; done
elif ssh postgres-0 tc qdisc show dev eth0 | grep netem; then
  claim qdisc postgres
  for host in postgres-0 postgres-1 postgres-2; do ssh $host sudo tc qdisc del dev eth0 root; done
fi

until promql 'count(pg_stat_replication_pg_wal_lsn_diff{state="streaming"}) == 2 and sum(patroni_primary) == 1' | grep '=>'; do sleep 5; done
