name: carts
teaches: "both sides of a partition fill carts: vector clocks and a union keep what both held, the last write would win alone"
description: >
  The workload behind the decision to let the last write win in shopping carts. A shop that never
  refuses a write (sloppy quorums) is cut in two for ten seconds. With vector clocks the carts of
  both sides are found to be concurrent and merged; under last write wins the later timestamp takes
  the place of the other cart.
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
  - measure: conflicts
    comparator: at-least
    value: 100
  - invariant: acknowledged-writes
    comment: as long as the decision is not taken
