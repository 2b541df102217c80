topology:
  nodes:
    - { role: store, count: 5, version: v2.1.0 }
    - { role: client }
store:
  repair: { antiEntropy: 30s }
  byzantine: { masking: 1 }
  storage: { enabled: true, flushPeriod: 5s }
  keyspaces:
    - { name: carts, versioning: vector-clock, replicas: 3, writeQuorum: 2, readQuorum: 2, merge: union }
workloads:
  - name: carts
    target: store
    start: 5s
    open: { rate: 2/s, sessions: 20 }
    keys: { keyspace: carts, count: 50 }
    mix: { quorum: 1, write: 1 }
expect:
  - { invariant: acknowledged-writes, verdict: open, comment: a Byzantine replica can hide a write }
