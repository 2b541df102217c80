name: logical-clocks
teaches: "clocks 400 ms apart under hybrid logical clocks and vector clocks: no write reversed, none impossible, no paradox"
description: >
  The clocks of unsafe/logical-clocks, and versions that do not believe them: a hybrid logical clock
  never stands before what its node has heard of, and vector clocks ask no clock at all. A store is
  cut off for a while: vector clocks then lack what the other nodes have written, and leap when they
  hear of it.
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
    comment: the clocks were really apart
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
    comment: the one that is cut off lacks what the others write
  - measure: vector-clock-jumps
    comparator: at-least
    value: 1
    start: 75s
    comment: it hears of all of it at once
  - invariant: acknowledged-writes
