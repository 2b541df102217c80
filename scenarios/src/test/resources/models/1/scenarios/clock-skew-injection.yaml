name: clock-skew-injection
teaches: "a fifth of the clocks are set 30 s ahead: no split brain, no data corruption"
description: >
  The first experiment of the time checklist. Somebody sets a fifth of the clocks half a minute
  ahead. Timers run at a clock's rate and not by its reading: the system goes on as if nothing had
  happened.
start: 2026-11-01T09:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: carts, versioning: vector-clock }

workloads:
  - name: config
    target: consensus
    open: { rate: 50/s }
    keys: { count: 20 }
    mix: { linearizable: 50, write: 50 }
    stop: 150s
  - name: carts
    target: store
    open: { rate: 50/s }
    keys: { keyspace: carts, count: 50 }
    mix: { quorum: 50, write: 50 }
    stop: 150s

timeline:
  - at: [30s, 60s]
    nodes: 20%
    fault: sudo date -s '+30 seconds'

drill:
  hints:
    - where: "compare the clocks: promql 'abs(node_ntp_offset_seconds) > 0.1'"
      what: "some clocks are half a minute ahead"

expect:
  - measure: write-availability
    comparator: at-least
    value: 99.9%
    comment: the system continues
  - measure: read-availability
    comparator: at-least
    value: 99.9%
    start: 30s
  - measure: leader-changes
    comparator: equal
    value: 0
    comment: nobody's election timer was set
  - event: clock-stepped
    comment: the logs tell of it
  - measure: split-brain-time
    comparator: equal
    value: 0s
    comment: no split brain
  - measure: clock-skew
    comparator: at-least
    value: 29s
    edge: any
    comment: the clocks were really apart
  - invariant: linearizability
    workload: config
  - invariant: acknowledged-writes
    comment: no data corruption
