name: byzantine-unmasked
teaches: "what only the liar knows of is believed until it is convicted: some seed reads what nobody wrote"
description: >
  Replicas compare what they say of each write, and liars are convicted; but a write that is under way
  may have reached nobody but the liar, and where one answer alone knows of a write, nothing
  contradicts what it makes of it. Few keys, many writes and slow links make that likely. With
  masking: 1, as in safe/byzantine-unmasked, nobody reads a lie.
duration: 60s

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

links:
  default:
    latency: { mean: 20ms, jitter: 10ms, distribution: normal }

store:
  byzantine: { masking: 0 } # the one promise that is taken away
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
    verdict: violated
    in: some-seed
    comment: a client read a lie
  - { measure: false-accusations, comparator: equal, value: 0 }
  - { measure: quarantined-nodes, comparator: at-most, value: 1 }
