name: profiles
teaches: "users change their profiles at two stores whose clocks are 400 ms apart: vector clocks keep every change, timestamps would drop some"
description: >
  The workload behind the decision to skip vector clocks. Sessions go from store to store, and one
  store's clock is ahead. With vector clocks a change made elsewhere in the meantime stands beside
  the other, and both are kept; under last write wins what the slower clocks stamp is dropped.
start: 2026-11-01T09:00:00Z
duration: 30s

topology:
  nodes:
    - { role: store, count: 3, version: 2.1.0 }
    - { role: client, count: 1 }

store:
  keyspaces:
    - { name: profiles, versioning: vector-clock, merge: union }

workloads:
  - name: profiles
    target: store
    open: { rate: 40/s, sessions: 10 }
    keys: { keyspace: profiles, count: 20 }
    mix: { quorum: 50, write: 50 }
    stop: 20s

timeline:
  - id: skew
    at: 5s
    fault: chaos time jump --by +400ms --nodes store-0

expect:
  - measure: conflicts
    comparator: at-least
    value: 100
  - invariant: acknowledged-writes
    comment: as long as the decision is not taken
