name: byzantine-undetected
teaches: "one store lies and nobody compares what replicas say: some seed reads what nobody wrote, and read repair spreads it"
description: >
  The liar of byzantine-node among stores that believe whatever they are told. A lie under the
  newest timestamp wins the merge of a read, goes to the client, and read repair carries it to the
  honest replicas.
duration: 2m

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  byzantine: { detect: false }
  keyspaces:
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2 }
    - { name: stock, versioning: hlc, replicas: 3, writeQuorum: 2, readQuorum: 2 }

workloads:
  - name: carts
    target: store
    open: { rate: 40/s, sessions: 12 }
    keys: { keyspace: carts, count: 100 }
    mix: { quorum: 60, write: 40 }
    requests: { timeout: 3s, retries: 2, backoff: 50ms }
    stop: 110s
  - name: stock
    target: store
    open: { rate: 40/s, sessions: 12 }
    keys: { keyspace: stock, count: 100 }
    mix: { quorum: 60, write: 40 }
    requests: { timeout: 3s, retries: 2, backoff: 50ms }
    stop: 110s

timeline:
  - at: [20s, 40s]
    fault: chaos node lie --probability 0.1 --duration 5m

expect:
  - invariant: phantom-writes
    verdict: violated
    in: some-seed
    comment: a client read a lie
  # What a lie does to writes that are spread by read repair differs from seed to seed.
  - { invariant: acknowledged-writes, verdict: open }
  - { measure: byzantine-accusations, comparator: equal, value: 0 }
  - { measure: quarantined-nodes, comparator: equal, value: 0 }
