runbook: compaction
symptom: reads of a store node visit many SSTables
alerts: [StoreReadAmplification, StoreCompactionBacklog]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Count the SSTables
  run: nodetool -h $NODE tablestats | grep 'SSTable count'
  done: { typed: tablestats }
- do: Check that compaction is enabled and not throttled
  run: nodetool -h $NODE statusautocompaction; nodetool -h $NODE getcompactionthroughput
  done: { typed: statusautocompaction }
  choose: [not running, low throughput]
- do: Enable it
  if: not running
  run: nodetool -h $NODE enableautocompaction
  done: { did: chaos store enable-compaction }
- do: Restore the default throughput
  if: low throughput
  run: nodetool -h $NODE setcompactionthroughput 64
  done: { did: chaos store set-throughput }
- do: Verify that the backlog is gone
  run: promql cassandra_table_livesstablecount
  done: { promql: max(cassandra_table_livesstablecount) <= 32 }
