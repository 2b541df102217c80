name: carts
teaches: "vector clocks with a union merge keep cart updates from both sides of a partition; last-write-wins does not"
description: >
  Baseline for the decision to use last-write-wins for shopping carts. A quorum store with sloppy
  quorums is partitioned for 15 seconds. Vector clocks detect the concurrent updates, and the carts
  are merged. With last-write-wins, the cart with the later timestamp overwrites the other.
start: 2026-11-01T09:00:00Z
duration: 45s

topology:
  regions: [eu-west, us-east]
  nodes:
    - { role: store, count: 2, version: 2.1.0, regions: [eu-west] }
    - { role: store, count: 2, version: 2.1.0, regions: [us-east] }
    - { role: client, count: 1, regions: [eu-west] }
    - { role: client, count: 1, regions: [us-east] }

store:
  keyspaces:
    - { name: carts, versioning: vector-clock, sloppyQuorum: true, merge: union }
  repair: { suspectAfter: 2s }

links:
  betweenRegions:
    - { from: eu-west, to: us-east, latency: 40ms }

workloads:
  - name: carts
    target: store
    open: { rate: 40/s, sessions: 10 }
    keys: { keyspace: carts, count: 40 }
    mix: { one: 50, write: 50 }
    route: nearest-region
    stop: 25s

timeline:
  - id: partition
    at: 5s
    for: 15s
    fault: chaos network partition --nodes store-0,store-1,client-0 --clients

expect:
  - { event: hint-stored, start: 5s, comment: the nodes notice the partition }
  - measure: conflicts
    comparator: at-least
    value: 100
  - invariant: acknowledged-writes
    comment: holds in the baseline, without the decision
