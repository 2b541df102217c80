name: slow-reads
description: Reads get slower and slower on one store node. Restore its latency.
start: 2026-11-11T11:25:00Z
duration: 3m

topology:
  nodes:
    - { role: store, count: 3 }
    - { role: client }

# The memtable is scaled down, so that hours of flushes take seconds.
store:
  keyspaces:
    - { name: sessions, versioning: last-write-wins }
  storage: { memtableSize: 1KiB, sstableRead: 500us }

workloads:
  - name: sessions
    target: store
    open: { rate: 4/s }
    keys: { keyspace: sessions, count: 1 }
    mix: { quorum: 1, write: 1 }
    requests: { valueSize: 1KiB }
    start: 5s

timeline:
  - id: disabled
    cause: disabled
    at: [40s, 90s]
    fault: chaos store disable-compaction --nodes 1
  - id: throttled
    cause: throttled
    at: [40s, 90s]
    fault: chaos store throttle-compaction --throughput 64B --nodes 1

drill:
  level: 1
  title: Reads keep getting slower
  briefing: >
    You are on call for a three-node store that is operated with `nodetool`, like Cassandra. It
    holds a frequently updated session record. A bulk load finished this morning. Wait for the page,
    then make reads fast again, and keep them so.
  runbook: compaction
  pages: [StoreReadAmplification]
  debrief: >
    Every flush adds an SSTable, and a read visits each one that holds its key. Only compaction
    keeps their number down. A manual `nodetool compact` helps until the next flushes; the node is
    repaired when it compacts by itself again. Unlike in Cassandra, these settings survive a
    restart.
  causes:
    - name: disabled
      debrief: >
        Automatic compaction had been turned off on one node for the bulk load. `nodetool
        statusautocompaction` showed it, while the count of pending compactions did not grow.
        `nodetool enableautocompaction` turned it on.
    - name: throttled
      debrief: >
        Compaction on one node had been throttled to almost nothing. Tasks were pending, and
        `nodetool getcompactionthroughput` showed the limit. `nodetool setcompactionthroughput`
        raised it.
