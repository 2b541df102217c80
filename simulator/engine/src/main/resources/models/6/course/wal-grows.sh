# Finds what keeps the WAL: the archive, a slot without a consumer, or a standby that is behind.
NODE=${NODE:-$(patronictl dsn | grep -o 'postgres-[0-9]')}
slots() { psql -h $NODE -Atc "SELECT slot_name FROM pg_replication_slots WHERE $1" | grep .; }

if name=$(slots "NOT active AND slot_type = 'logical'"); then
  claim inactive-slot $NODE
  psql -h $NODE -c "SELECT pg_drop_replication_slot('$name')"
elif ! name=$(slots 'pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn) > 1e9'); then
  claim archive-failure $NODE
  ssh $NODE sudo grep archive /var/log/postgresql/postgresql-15-main.log | tail -3 | escalate application --node $NODE
  while ssh $NODE sudo ls /var/lib/postgresql/15/main/pg_wal/archive_status | grep -c ready | grep '...'; do sleep 15; done
else
  standby=${name/_/-}
  host=$(ssh $standby "sudo iptables -S; tc qdisc show dev eth0; ping -c 3 $NODE")
  if echo "$host" | grep DROP; then
    claim firewall $standby
    ssh $standby sudo iptables -F
  elif echo "$host" | grep 'rate '; then
    claim delay $standby
    ssh $standby sudo tc qdisc del dev eth0 root
  elif loss=$(echo "$host" | grep '100% packet loss'); then
    claim partition $standby
    escalate network --node $standby --evidence "ping from $standby to $NODE: $loss"
  else
    disk=$(ssh $standby iostat -x)
    claim disk $standby
    escalate datacenter --node $standby --evidence "iostat: $disk"
  fi
  while promql 'pg_replication_slots_pg_wal_lsn_diff > 1e9' | grep $name; do sleep 15; done
fi

psql -h $NODE -c CHECKPOINT
ssh $NODE df -h /var/lib/postgresql/15/main
