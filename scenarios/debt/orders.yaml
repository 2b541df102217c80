name: orders
teaches: "vector clocks tolerate a clock set back an hour; database timestamps discard new writes"
description: >
  Baseline for the decision to trust the database timestamp. When daylight saving time ends, one
  store node's clock is set back an hour and the node restarts. Vector clocks are unaffected. If
  that node assigns all timestamps instead, every write to an existing order is acknowledged and
  discarded for the next hour.
start: 2026-10-25T00:59:50Z
duration: 30s

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client, count: 1 }

store:
  keyspaces:
    - { name: orders, versioning: vector-clock, merge: union }

workloads:
  - name: orders
    target: store
    open: { rate: 20/s, sessions: 10 }
    keys: { keyspace: orders, count: 20 }
    mix: { quorum: 50, write: 50 }
    stop: 20s

timeline:
  - id: summer-time-ends
    at: 10s
    fault: chaos time jump --by -1h --nodes store-0
  - id: restart
    at: 11s
    fault: chaos node restart --nodes store-0

expect:
  - { event: connection-lost, where: { peer: store-0 }, comment: the restart takes effect }
  - measure: conflicts
    comparator: at-least
    value: 50
  - invariant: acknowledged-writes
    comment: holds in the baseline, without the decision
