name: slow-reads
description: Reads from a store have become slow. Restore their latency.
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
  - id: slow-link
    cause: slow-link
    at: [40s, 90s]
    fault: chaos network delay --cause qdisc --latency 3s --nodes 1/role:store
  - { id: left-off, cause: both, at: [40s, 60s], fault: chaos store disable-compaction --nodes 1 }
  - id: left-low
    cause: both
    at: [40s, 60s]
    fault: chaos store throttle-compaction --throughput 64B --nodes 1

drill:
  level: 2
  title: Reads have become slow
  briefing: >
    You are on call for a three-node store that is operated with `nodetool`, like Cassandra. It
    holds a frequently updated session record. A bulk load finished this morning. Wait for the page,
    then make reads fast again, and keep them so.
  runbook: compaction
  pages: [StoreReadAmplification, WriteQuorumFailures, MessageLossElevated, RequestsUnanswered]
  missingAlerts: [StoreCompactionBacklog]
  perJobAlerts: true
  debrief: >
    Every flush adds an SSTable, and a read visits each one that holds its key, so count them first.
    A manual `nodetool compact` helps until the next flushes; a node is repaired when it compacts by
    itself again. Unlike in Cassandra, the compaction settings survive a restart.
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
    - name: slow-link
      debrief: >
        Compaction was healthy, and the SSTable counts were low. A netem qdisc delayed the packets
        of one node by seconds, as `tc qdisc show` and `ping` showed. `tc qdisc del` removed it.
    - name: both
      debrief: >
        The bulk load had left two settings behind: automatic compaction was off, and its throughput
        was limited. They need not be on the same node. Check both settings on every node with a
        backlog.
