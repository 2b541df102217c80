name: three-copies
description: A store with three copies of each price and two releases, for the lessons on lying nodes and mixed versions.
start: 2026-11-09T09:00:00Z
duration: 3m

topology:
  nodes:
    - { role: store, count: 3, version: v2.1.0 }
    - { role: client }

store:
  byzantine: { masking: 1 }
  keyspaces:
    # Its writes need every replica, so the peers cannot quarantine a node by themselves.
    - { name: prices, versioning: hlc, replicas: 3, writeQuorum: 3, readQuorum: 2 }
  versions:
    - { version: v2.1.0, rowHash: murmur3 }
    - { version: v2.2.0, rowHash: xxhash64 }

workloads:
  - name: prices
    target: store
    open: { rate: 2/s, sessions: 6 }
    keys: { keyspace: prices, count: 10 }
    mix: { quorum: 4, write: 1 }
    start: 5s
