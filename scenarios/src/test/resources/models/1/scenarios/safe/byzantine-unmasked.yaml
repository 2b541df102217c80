name: byzantine-unmasked
teaches: "no read believes what only one replica vouches for: nobody reads a lie, before the liar is convicted and after"
description: >
  The liar of unsafe/byzantine-unmasked among stores that mask one: a read that finds a write which
  only one replica has first hand asks a third, and answers what two have.
duration: 60s

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

links:
  default:
    latency: { mean: 20ms, jitter: 10ms, distribution: normal }

store:
  byzantine: { masking: 1 }
  keyspaces:
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2 }
    - { name: stock, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2 }

workloads:
  - name: carts
    target: store
    open: { rate: 200/s, sessions: 12 }
    keys: { keyspace: carts, count: 5 }
    mix: { quorum: 60, write: 40 }
    requests: { timeout: 3s, retries: 2, backoff: 50ms }
    stop: 55s
  - name: stock
    target: store
    open: { rate: 200/s, sessions: 12 }
    keys: { keyspace: stock, count: 5 }
    mix: { quorum: 60, write: 40 }
    requests: { timeout: 3s, retries: 2, backoff: 50ms }
    stop: 55s

timeline:
  - at: [10s, 30s]
    fault: chaos node lie --probability 0.3 --what value --duration 5m

expect:
  - invariant: phantom-writes
    comment: nobody reads a lie
  - invariant: acknowledged-writes
  - { measure: quarantine-time, comparator: at-most, value: 30s }
  - { measure: false-accusations, comparator: equal, value: 0 }
  - { measure: quarantined-nodes, comparator: equal, value: 1 }
