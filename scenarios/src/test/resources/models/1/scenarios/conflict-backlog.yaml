name: conflict-backlog
teaches: "both sides of a partition take carts; a policy merges 99 % of the conflicts, the rest waits for an operator"
description: >
  A shop that never refuses a write (sloppy quorums) is cut in two for a minute. Versions pile up
  side by side, and every second each store merges what the keyspace's policy can decide: a cart
  holds what both held. An order is believed only up to three values; where more were put together,
  an operator looks, and keeps them all. Nothing that was acknowledged is lost.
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
  - measure: conflict-backlog
    comparator: at-least
    value: 20
    edge: any
    end: 130s
    comment: versions pile up side by side
  - measure: conflicts
    comparator: at-least
    value: 1000
  - measure: conflicts-auto
    comparator: at-least
    value: 500
  - measure: conflicts-manual
    comparator: at-least
    value: 1
    comment: orders of more than three values
  - measure: conflicts-resolved
    comparator: at-least
    value: 99%
  - measure: conflict-backlog
    comparator: at-least
    value: 1
    start: 200s
    end: 209s
    comment: the policies have done what they could
  - measure: unresolved-conflicts
    comparator: equal
    value: 0
    comment: the operator has done the rest
  - measure: conflict-backlog
    comparator: equal
    value: 0
  - measure: divergent-keys
    comparator: equal
    value: 0
  - invariant: acknowledged-writes
  - invariant: phantom-writes
