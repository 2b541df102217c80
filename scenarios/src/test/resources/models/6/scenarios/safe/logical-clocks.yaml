name: logical-clocks
teaches: "hybrid logical clocks and vector clocks have no causality violations under 400 ms of skew"
description: >
  Hybrid logical clocks and vector clocks preserve causality under skew. The skew is the same as in
  unsafe/logical-clocks. A hybrid logical clock never falls behind a timestamp that its node has
  seen, and vector clocks do not use wall time. One store node is also partitioned: its vector
  clocks show gaps, then jump when it catches up.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: posts, versioning: hlc, replicas: 3, writeQuorum: 3, readQuorum: 2 }
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2 }

workloads:
  - name: posts
    target: store
    closed: { sessions: 16, think: 100ms, pace: 50ms }
    keys: { keyspace: posts, count: 40 }
    mix: { quorum: 50, write: 40, delete: 10 }
    stop: 70s
  - name: carts
    target: store
    open: { rate: 150/s, sessions: 30 }
    keys: { keyspace: carts, count: 40 }
    mix: { quorum: 40, write: 60 }
    stop: 110s

timeline:
  - id: skew
    at: 20s
    fault: chaos time jump --by +400ms --nodes store-0
  - id: cut
    at: 75s
    for: 30s
    fault: chaos network partition --nodes store-2

expect:
  - measure: clock-skew
    comparator: at-least
    value: 390ms
    edge: any
    comment: the injected skew took effect
  - measure: causality-reversed
    comparator: equal
    value: 0
  - measure: causality-impossible
    comparator: equal
    value: 0
  - measure: causality-paradox
    comparator: equal
    value: 0
  - measure: vector-clock-jumps
    comparator: equal
    value: 0
    end: 75s
  - measure: vector-clock-gaps
    comparator: at-least
    value: 500
    start: 75s
    end: 105s
    comment: the partitioned node misses the other nodes' writes
  - measure: vector-clock-jumps
    comparator: at-least
    value: 1
    start: 75s
    comment: the node catches up after the partition
  - invariant: acknowledged-writes
