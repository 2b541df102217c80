name: time-jump
teaches: "logical clocks preserve order when wall clocks jump five minutes ahead and back"
description: >
  20% of the clocks jump five minutes ahead and back a second later. Wall time moves backward;
  logical clocks must not.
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
    fault: >
      sudo date -s '+5 minutes' && sleep 1 &&
      sudo ntpdate -b pool.ntp.org

drill:
  detection: true
  debrief: >
    Some clocks jumped five minutes ahead and were corrected a second later. That is shorter than a
    scrape interval, so look in the audit log. Writes made during that second can carry timestamps
    from the future.
  hints:
    - where: "check the audit log for clock changes: SELECT time, message, fields FROM events WHERE component = 'audit'"
      what: "some clocks jumped five minutes ahead and back"

expect:
  - event: clock-stepped
    comment: the clock step is logged
  - measure: logical-clock-regressions
    comparator: equal
    value: 0
    comment: logical clocks maintained order
  - invariant: causality
    workload: carts
  - invariant: linearizability
    workload: config
  - invariant: acknowledged-writes
    comment: recovery without corruption
  - measure: clock-skew
    comparator: at-most
    value: 1s
    start: 120s
    comment: the clocks are synchronized again
