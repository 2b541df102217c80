# Confirms the backlog, then finds which setting holds compaction back.
nodetool -h $NODE tablestats | grep 'SSTable count'
claim compaction-backlog $NODE

if nodetool -h $NODE statusautocompaction | grep 'not running'; then
  nodetool -h $NODE enableautocompaction
else
  nodetool -h $NODE getcompactionthroughput
  nodetool -h $NODE setcompactionthroughput 64
fi

while promql 'cassandra_table_livesstablecount > 32' | grep $NODE; do :; done
