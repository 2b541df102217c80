runbook: compaction
symptom: reads of a store node visit many SSTables
alerts: [StoreReadAmplification, StoreCompactionBacklog]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Count the SSTables of every node
  run: promql cassandra_table_livesstablecount
  done: { typed: sstablecount }
- do: Check that compaction is enabled and not throttled
  why: Check both settings on each node that has more than its peers.
  run: nodetool -h $NODE statusautocompaction; nodetool -h $NODE getcompactionthroughput
  done: { typed: statusautocompaction }
  choose: [not running, low throughput, no backlog]
- do: Enable it
  if: not running
  why: In a drill, claim compaction-disabled.
  run: nodetool -h $NODE enableautocompaction
  done: { did: chaos store enable-compaction }
- do: Restore the default throughput
  if: low throughput
  why: In a drill, claim compaction-throttled.
  run: nodetool -h $NODE setcompactionthroughput 64
  done: { did: chaos store set-throughput }
- do: Check the links of each node
  if: no backlog
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Verify that the backlog is gone
  run: promql cassandra_table_livesstablecount
  done: { promql: max(cassandra_table_livesstablecount) <= 32 }
