name: compaction-backlog
teaches: "throttled compaction lets SSTables accumulate and slows reads, until the throttle is lifted"
description: >
  Compaction is throttled, so SSTables accumulate and reads slow down. Each flush adds an SSTable
  that holds the hot keys, and a read has to visit all of them. After eight minutes an operator
  restores the throughput.
start: 2026-11-01T09:00:00Z
duration: 11m

topology:
  nodes:
    - { role: store, count: 3 }
    - { role: client }

store:
  keyspaces:
    - { name: sessions, versioning: last-write-wins }
  storage: { memtableSize: 4KiB, sstableRead: 500us }

workloads:
  - name: sessions
    target: store
    open: { rate: 10/s }
    keys: { keyspace: sessions, count: 10 }
    mix: { quorum: 30, write: 70 }
    requests: { valueSize: 512B }
    start: 1s

timeline:
  - { id: throttle, at: 1m, fault: chaos store throttle-compaction --throughput 256B --nodes all }
  - { at: 9m, fault: chaos store resume-compaction }

expect:
  - { alert: StoreCompactionBacklog }
  - { alert: StoreReadAmplification }
  - metric: min(cassandra_keyspace_readlatency_seconds{quantile="0.50"})
    comparator: at-least
    value: 0.05
    start: 8m
    end: 9m
  - metric: max(cassandra_table_livesstablecount)
    comparator: at-most
    value: 12
    start: 10m
    comment: compaction has caught up
  - { invariant: acknowledged-writes }
