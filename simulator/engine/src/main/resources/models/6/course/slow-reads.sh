# Checks both compaction settings of each node with a backlog. Without one, checks the links.
backlog=$(promql 'cassandra_table_livesstablecount > 16' | grep -o 'store-[0-9]' | sort -u)

for node in $backlog; do
  if nodetool -h $node statusautocompaction | grep 'not running'; then
    claim compaction-disabled $node
    nodetool -h $node enableautocompaction
  fi
  if ! nodetool -h $node getcompactionthroughput | grep ' 64'; then
    claim compaction-throttled $node
    nodetool -h $node setcompactionthroughput 64
  fi
done

if [ -z "$backlog" ]; then
  for node in store-0 store-1 store-2; do
    if ssh $node tc qdisc show dev eth0 | grep delay; then
      claim delay $node
      ssh $node sudo tc qdisc del dev eth0 root
    fi
  done
fi

while promql 'cassandra_table_livesstablecount > 32' | grep store-; do sleep 5; done
