name: byzantine-node
teaches: "a store node that corrupts 10% of its responses to peer reads is quarantined within 30 s of its detection"
description: >
  A Byzantine store node is detected and quarantined. It answers 10% of peer reads with a corrupted
  value, or a stale value under the newest timestamp, and reports false row digests. A quorum read
  queries a third replica when it finds two values for one write, or a write that only one replica
  received directly. A replica that two others contradict is accused, and a majority of members
  votes to quarantine it. It is then excluded from reads and quorums, its messages are ignored, and
  its writes are held for later delivery.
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
  detection: true
  debrief: >
    One store node returned values that no other replica had. Its peers detected the contradiction
    and quarantined it, which `quarantined_node` shows. Restarting the other nodes only reduces the
    redundancy that masks the faulty one.
  hints:
    - where: "check for quarantined store nodes: promql quarantined_node"
      what: "one store node returns values that no other replica has"

expect:
  - { event: quarantined, comparator: equal, value: 1 }
  - { measure: quarantine-time, comparator: at-most, value: 30s }
  - { measure: false-accusations, comparator: equal, value: 0 }
  - { measure: quarantined-nodes, comparator: equal, value: 1 }
  - { alert: ByzantineNode, start: 20s }
  - { measure: conflicts-resolved, comparator: at-least, value: 99% }
  - invariant: acknowledged-writes
  - invariant: phantom-writes
    comment: no client reads a corrupted value
