name: logical-clocks
teaches: "last-write-wins under 400 ms of clock skew reorders writes and exposes effects before their causes"
description: >
  Last-write-wins violates causality under 400 ms of clock skew. One of three clocks is ahead, and
  sessions move between nodes. Writes are ordered before the writes they depend on, deletes before
  the matching creates, and clients read effects without their causes. Every write is acknowledged.
start: 2026-11-01T09:00:00Z
duration: 2m

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  keyspaces:
    - { name: posts, versioning: last-write-wins, replicas: 3, writeQuorum: 3, readQuorum: 2 }

workloads:
  - name: posts
    target: store
    closed: { sessions: 16, think: 100ms, pace: 50ms }
    keys: { keyspace: posts, count: 40 }
    mix: { quorum: 50, write: 40, delete: 10 }
    stop: 110s

timeline:
  - id: skew
    at: 20s
    fault: chaos time jump --by +400ms --nodes store-0

expect:
  - measure: causality-reversed
    comparator: equal
    value: 0
    end: 20s
    comment: no violations while the clocks agree
  - measure: causality-reversed
    comparator: at-least
    value: 50
    comment: write B depends on A but is ordered before it
  - measure: causality-impossible
    comparator: at-least
    value: 10
    comment: a delete is ordered before the matching create
  - measure: causality-paradox
    comparator: at-least
    value: 1
    comment: an effect is visible without its cause
  - invariant: causality
    verdict: violated
  - invariant: acknowledged-writes
    verdict: open
    comment: an older write with a later timestamp can shadow a newer one
