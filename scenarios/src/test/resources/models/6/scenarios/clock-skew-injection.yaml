name: clock-skew-injection
teaches: "stepping 20% of the clocks 30 s ahead causes no split brain or data corruption"
description: >
  20% of the clocks are stepped 30 seconds ahead. Timers use monotonic time, so the cluster is
  unaffected.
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
  detection: true
  debrief: >
    Some clocks were set 30 seconds ahead. ntpd treats a large offset as a spike at first, and steps
    the clock only after it has persisted for five minutes. Restarting ntpd corrects it at once.
  hints:
    - where: "compare clock offsets: promql 'abs(node_ntp_offset_seconds) > 0.1'"
      what: "some clocks are half a minute ahead"

expect:
  - measure: write-availability
    comparator: at-least
    value: 99.9%
    comment: the cluster stays available
  - measure: read-availability
    comparator: at-least
    value: 99.9%
    start: 30s
  - measure: leader-changes
    comparator: equal
    value: 0
    comment: election timers are unaffected
  - event: clock-stepped
    comment: the clock step is logged
  - measure: split-brain-time
    comparator: equal
    value: 0s
    comment: no split brain
  - measure: clock-skew
    comparator: at-least
    value: 29s
    edge: any
    comment: the injected skew took effect
  - invariant: linearizability
    workload: config
  - invariant: acknowledged-writes
    comment: no data corruption
