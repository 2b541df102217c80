name: conflict-backlog
teaches: "both sides of a partition accept writes; a merge policy resolves at least 99% of the conflicts and an operator the rest"
description: >
  A partition builds a backlog of write conflicts. A quorum store with sloppy quorums accepts writes
  on both sides for a minute, and siblings accumulate. Every second, each node merges the siblings
  that the keyspace policy can resolve: carts by union, orders only up to three values. An operator
  merges the remaining orders. No acknowledged write is lost.
start: 2026-11-01T09:00:00Z
duration: 4m

topology:
  regions: [eu-west, us-east]
  nodes:
    - { role: store, count: 3, version: 2.1.0, regions: [eu-west] }
    - { role: store, count: 3, version: 2.1.0, regions: [us-east] }
    - { role: client, count: 1, regions: [eu-west] }
    - { role: client, count: 1, regions: [us-east] }

store:
  keyspaces:
    - { name: carts, versioning: vector-clock, sloppyQuorum: true, merge: union, mergeLimit: 200 }
    - { name: orders, versioning: vector-clock, sloppyQuorum: true, merge: union, mergeLimit: 3 }

links:
  betweenRegions:
    - { from: eu-west, to: us-east, latency: 40ms }

workloads:
  - name: carts
    target: store
    open: { rate: 60/s, sessions: 12 }
    keys: { keyspace: carts, count: 100 }
    mix: { one: 50, write: 50 }
    route: nearest-region
    stop: 3m
  - name: orders
    target: store
    open: { rate: 0.4/s, sessions: 4 }
    keys: { keyspace: orders, count: 25 }
    mix: { write: 100 }
    route: nearest-region
    stop: 3m

timeline:
  - id: partition
    at: 60s
    for: 60s
    fault: chaos network partition --nodes store-0,store-1,store-2,client-0 --clients
  - id: merge
    at: 210s
    fault: chaos store merge --keyspace orders --keep union

expect:
  - { event: peer-judged, where: { suspect: true }, comment: the nodes notice the partition }
  - measure: conflict-backlog
    comparator: at-least
    value: 20
    edge: any
    start: 120s
    end: 130s
    comment: siblings accumulate
  - measure: conflicts
    comparator: at-least
    value: 1000
  - measure: conflicts-auto
    comparator: at-least
    value: 500
  - measure: conflicts-manual
    comparator: at-least
    value: 1
    comment: orders with more than three values
  - measure: conflicts-resolved
    comparator: at-least
    value: 99%
  - measure: conflict-backlog
    comparator: at-least
    value: 1
    start: 200s
    end: 209s
    comment: some conflicts need a manual merge
  - measure: unresolved-conflicts
    comparator: equal
    value: 0
    comment: the operator merged the remaining conflicts
  - measure: conflict-backlog
    comparator: equal
    value: 0
  - measure: divergent-keys
    comparator: equal
    value: 0
  - invariant: acknowledged-writes
  - invariant: phantom-writes
