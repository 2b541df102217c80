name: byzantine-node
teaches: "one store lies in a tenth of its answers: three answers convict it, a majority puts it into quarantine within 30 s"
description: >
  One store answers a tenth of its peers' reads with another value, or with an old value under the
  newest timestamp, and lies about the digests of its rows. A quorum read that finds two values for
  one write, or a write that only one replica has first hand, asks a third replica; whom two
  contradict is accused, and a majority of the members decides on its quarantine: nobody reads from
  it, nobody counts on it, nobody listens to it, and what it should have is kept for it.
duration: 2m

topology:
  nodes:
    - { role: store, count: 5, version: 2.1.0 }
    - { role: client, count: 2 }

store:
  byzantine: { masking: 1 }
  keyspaces:
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2, merge: union }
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

drill:
  hints:
    - where: "ask the stores whom they no longer trust: promql quarantined_node"
      what: "one store answers what no other one holds"

expect:
  - { event: quarantined, comparator: equal, value: 1 }
  - { measure: quarantine-time, comparator: at-most, value: 30s }
  - { measure: false-accusations, comparator: equal, value: 0 }
  - { measure: quarantined-nodes, comparator: equal, value: 1 }
  - { alert: ByzantineNode, start: 20s }
  - { measure: conflicts-resolved, comparator: at-least, value: 99% }
  - invariant: acknowledged-writes
  - invariant: phantom-writes
    comment: nobody reads a lie
